package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.SavedState;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverlappingRunTest {
  @TempDir private Path folder;

  private Coverage run(Variant variant, Variant promising, ThreadKind threads, Failures failures)
      throws InterruptedException {
    StateChecker checker = new StateChecker(small(promising), new CrashTally(), failures);
    return new OverlappingRun(small(variant), new SimDisk("log"), 7).run(threads, checker);
  }

  private static TestedLog small(Variant variant) {
    return SimulatedLab.small(TestedLog.of(WalOptions.of(variant)));
  }

  @ParameterizedTest
  @CsvSource({"GROUP, CALLBACKS", "ASYNC, VIRTUAL"})
  void shouldNotBlameASoundLogOrClaimAnotherLoad(Variant variant, ThreadKind threads)
      throws Exception {
    Failures failures = new Failures(folder);
    Coverage covered = run(variant, variant, threads, failures);

    assertEquals(List.of(), failures.kept());
    assertEquals(threads.blocks(), covered.blocking() > 0);
    assertEquals(threads.blocks(), covered.callbacks() == 0);
    assertEquals(1024, covered.maxRecordBytes());
    assertTrue(covered.rolls() > 0, covered::toString);
  }

  @ParameterizedTest
  @CsvSource({"GROUP, CALLBACKS", "ASYNC, VIRTUAL"})
  void shouldCatchALogThatLosesMoreThanItPromises(Variant promising, ThreadKind threads)
      throws Exception {
    Failures failures = new Failures(folder);
    run(Variant.BUFFERED, promising, threads, failures);

    String replay = failures.kept().getFirst().replay();
    Path saved = Path.of(replay.substring(replay.indexOf('/')));
    Path scratch = Files.createDirectory(folder.resolve("scratch"));
    assertFalse(SavedState.read(saved).again(saved, scratch).valid());
  }
}
