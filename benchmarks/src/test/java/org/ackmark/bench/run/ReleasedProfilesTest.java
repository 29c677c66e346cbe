package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.GateQuestion;
import org.ackmark.results.RunRequest;
import org.ackmark.results.environment.Fingerprint;
import org.ackmark.results.files.ProfileHash;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import tools.jackson.databind.json.JsonMapper;

/** A baseline is found by its profile's hash, and its measurements by the IDs of their points. */
class ReleasedProfilesTest {
  @ParameterizedTest
  @CsvFileSource(resources = "/released/profiles.csv", numLinesToSkip = 1)
  void shouldNotCutAProfileOffFromItsBaselines(String name, String hash, int points, String ids) {
    Profile profile = ProfileReader.read(name);
    assertEquals(hash, hash(profile), () -> profile.resolvedTree().toString());
    assertEquals(points, profile.points().size());
    assertEquals(ids, Fingerprint.hash(ids(profile)), () -> ids(profile));
  }

  @Test
  void shouldNoticeAChangedWorkload() {
    Profile gate = ProfileReader.read("gate");
    Profile changed = ProfileReader.read("gate", List.of("workloads.writers=63"));
    assertNotEquals(hash(gate), hash(changed));
    assertNotEquals(ids(gate), ids(changed));
  }

  /** Asks the session, because it adds its own settings to the profile that a run stores. */
  static String hash(Profile profile) {
    RunPlan plan =
        new RunPlan(
            SessionOptions.in(Path.of("unused")),
            profile,
            Schedule.of(profile, 1),
            List.of(),
            Optional.empty(),
            GateQuestion.NONE,
            0,
            RunRequest.NONE);
    return ProfileHash.of(new JsonMapper().valueToTree(new RunSession(plan).identity().profile()));
  }

  static String ids(Profile profile) {
    return profile.points().stream().map(Point::id).sorted().collect(Collectors.joining("\n"));
  }
}
