package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailureGroupsTest {
  @TempDir private Path folder;

  private static FailureGroups.Group lose(FailureGroups groups, String... circumstances) {
    return groups.add("log", "ext4", new Symptom("power:lost-commits", List.of(circumstances)));
  }

  private static Symptom refusal(String error) {
    return Symptom.of(
        "power",
        new StateVerdict(new RecoveryFinding(0, RecoveryFinding.ContentFault.REFUSED, error, 0), 9),
        List::of);
  }

  @Test
  void shouldNameAGroupOnlyAfterWhatAllItsStatesShare() {
    FailureGroups groups = new FailureGroups(Set.of());
    FailureGroups.Group group = lose(groups, "callback", "roll");
    assertEquals("power:lost-commits/callback", group.name());
    assertSame(group, lose(groups, "roll", "newest"));
    assertEquals("power:lost-commits/roll", group.name());
    assertEquals("power:lost-commits", lose(groups, "newest").name());
  }

  @Test
  void shouldNotLetAKnownFlawCoverALossInOtherCircumstances() {
    FailureGroups groups =
        new FailureGroups(Set.of("power:lost-commits/roll", "kill:lost-commits"));
    assertTrue(lose(groups, "callback", "roll").known);
    assertFalse(lose(groups, "callback").known);
    assertTrue(groups.unseen().orElseThrow().endsWith(": kill:lost-commits"));
  }

  @Test
  void shouldTellErrorsApartByTheirWordsButNotByTheirNumbers() {
    assertEquals("power:error/has-no-header", refusal("/mnt/a/7.log has no header").kind());
    assertEquals(refusal("bad sum at 12"), refusal("bad sum at 4,096"));
    assertNotEquals(refusal("bad sum at 12"), refusal("bad length at 12"));
  }

  @Test
  void shouldNotSkipALineThatIsNoName() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("flaws"), "\ufeff# old\r\n\r\n power:torn-tail\t# since 2.1\r\n");
    assertEquals(Set.of("power:torn-tail"), FailureGroups.read(file));
    Files.writeString(file, "power:lost-commits/rol");
    assertThrows(UsageException.class, () -> FailureGroups.read(file));
  }

  @Test
  void shouldNotSayNoneForAKnownFlawThatDidNotShow() {
    CrashNotes notes =
        new CrashNotes(
            _ -> {}, _ -> {}, new CrashScope(CrashClass.POWER, false, Set.of("power:torn-tail")));
    CrashTally tally = new CrashTally();
    for (int state = 0; state < CrashOutcome.MIN_STATES; state++) {
      tally.addRun();
      tally.add(state, new StateVerdict(RecoveryFinding.valid(1, 0), 1));
    }
    CrashedLog ours = TestedLog.of(WalOptions.of(Variant.GROUP)).log();
    notes.add(tally.row(ours, CrashClass.POWER, "ext4"));
    notes.add(tally.row(ours.withVariant("mine"), CrashClass.KILL, "ext4"));
    notes.add(tally.row(ours.withVariant("mine"), CrashClass.POWER, "ext4"));
    assertEquals(
        List.of("none", "none", "flawed"), notes.rows().stream().map(LossLabels::lost).toList());
    assertTrue(notes.rows().getLast().judged().passed());
  }
}
