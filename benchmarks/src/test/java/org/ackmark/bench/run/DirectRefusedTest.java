package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.session.Floors;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Status;
import org.junit.jupiter.api.Test;

class DirectRefusedTest {
  private static final String REASON = "O_DIRECT refused by the file system";

  @Test
  void directVariantThatIsStartedWhereODirectIsRefused() throws Exception {
    Profile profile = ProfileReader.read("smoke").onlyVariants(List.of("group-direct"));
    PlannedObservation subject = new PlannedObservation(0, 0, profile.points().getFirst(), null);
    Floors floors = new Floors(List.of(ProbePoint.skipped("direct-dsync", 4096, 1, REASON)));
    Observation observation = subject.skipped(floors).orElseThrow();
    assertEquals(Optional.empty(), subject.skipped(Floors.NONE));
    assertEquals(Status.SKIPPED, observation.status());
    assertEquals(REASON, observation.skipped());
  }
}
