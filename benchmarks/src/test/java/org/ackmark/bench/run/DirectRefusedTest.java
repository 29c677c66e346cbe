package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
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
    ObservationRunner runner = new ObservationRunner(null, null, null, null, profile, null);
    Observation observation =
        runner.run(List.of(subject), floors).getFirst().observation(floors, null);
    assertEquals(Status.SKIPPED, observation.status());
    assertEquals(REASON, observation.skipped());
  }
}
