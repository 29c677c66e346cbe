package org.ackmark.results.show.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Run;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExportedRunTest {
  private static final Run.Git TEAM = new Run.Git("feedbeef", true);
  private static final ExportedRun PLAIN = ExportSamples.run(3);

  private static ExportedRun of(Run run, String arm) {
    return new ExportedRun(run, PLAIN.environment(), arm, PLAIN.observations());
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"BMF", "TEXT", "MARKDOWN", "CSV"}) // which have no place for a commit
  void shouldNotNameAckmarksCommitForAUsersLog(Format format) {
    String text = format.export(List.of(of(PLAIN.run().withLogGit(TEAM), null))).getFirst().text();
    assertTrue(text.contains("feedbeef-dirty"), text);
    assertFalse(text.contains(PLAIN.commit()), text);
  }

  @Test
  void shouldNotGiveTheBaseTheCommitOfTheCandidate() {
    Run run =
        PLAIN
            .run()
            .withLogGit(TEAM)
            .withArms(
                List.of(
                    new Arm("base", Arm.Role.BASE, "old.jar", null),
                    new Arm("candidate", Arm.Role.CANDIDATE, "feedbeef", null, TEAM)));
    assertEquals("unknown", of(run, "base").commit());
    assertEquals("feedbeef-dirty", of(run, "candidate").commit());
  }
}
