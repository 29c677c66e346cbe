package org.ackmark.bench.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverGuarantee;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.junit.jupiter.api.Test;

class CrashSessionTest {
  @Test
  void shouldNotCutOffTheReleasedBaselinesOfAProgram() throws Exception {
    assertEquals(
        3, method(Optional.of(Driver.of("d", "", DriverGuarantee.POWER, Driver.UNLESS_HUNG))));
    assertEquals(CrashOutcome.METHOD_VERSION, method(Optional.empty()));
  }

  private static int method(Optional<Driver> driver) throws Exception {
    CrashOptions options =
        new CrashOptions(
            SessionOptions.in(Path.of("unused")),
            List.of(),
            driver,
            Optional.empty(),
            Set.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            CrashExtent.QUICK,
            Optional.empty(),
            Optional.empty(),
            1);
    return CrashSession.planned(options, null).identity().methodVersion();
  }
}
