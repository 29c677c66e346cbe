package org.ackmark.bench.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.judge.crash.CrashAnswer;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.Spread;
import org.ackmark.results.judge.verdict.StoredVerdict;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.store.json.JsonReader;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

class CrashCommandTest {
  private static final Instant START = Instant.parse("2026-01-31T12:00:00Z");

  /** Returns the result of power cuts for a variant. */
  private static CrashRow row(Variant variant, long lost) {
    return row(variant, lost, 800);
  }

  private static CrashRow row(Variant variant, long lost, long states) {
    Spread records = new Spread(0, 0, lost);
    CrashOutcome outcome =
        new CrashOutcome(
            3,
            900,
            states,
            new Spread(500, 500, 500),
            Math.min(1, lost),
            records,
            records,
            null,
            null,
            0,
            0,
            0,
            0,
            0L,
            0L,
            new Spread(1, 1, 1),
            null,
            CrashOutcome.METHOD_VERSION,
            null);
    return CrashRow.of(
        TestedLog.of(WalOptions.of(variant)).log(), CrashClass.SIMULATED, "posix-worst", outcome);
  }

  private static ExitCode code(CrashRow row, boolean controlAsIntended, RunStatus status) {
    return CrashCommand.code(
        new CrashAnswer(result(row, controlAsIntended), Set.of(), status == RunStatus.COMPLETE));
  }

  private static CrashResult result(CrashRow row, boolean controlAsIntended) {
    Run run =
        Run.started(
            "crash",
            1,
            "0.1.0",
            "any",
            JsonNodeFactory.instance.objectNode(),
            1,
            List.of(),
            null,
            START);
    CrashControl control =
        new CrashControl("a", CrashClass.POWER, "ext4", "loses", "lost", controlAsIntended);
    return CrashResult.of(
        run,
        "Linux",
        START,
        Parameters.none(),
        List.of(row),
        List.of(control),
        List.of(),
        List.of());
  }

  @Test
  void shouldNotPassTooFewStates() {
    assertEquals(ExitCode.INCONCLUSIVE, code(row(Variant.GROUP, 0, 29), true, RunStatus.COMPLETE));
    assertEquals(ExitCode.OK, code(row(Variant.GROUP, 0, 30), true, RunStatus.COMPLETE));
  }

  @Test
  void shouldNotKeepAPassWhoseCounterexampleAnOlderReleaseOnlyWarnedOf() {
    CrashRow kept = row(Variant.GROUP, 0);
    CrashResult result =
        result(CrashRow.of(kept.log(), CrashClass.POWER, "ext4", kept.outcome()), true);
    CrashResult passed = result.with(new CrashAnswer(result, Set.of(), true).verdict());
    CrashResult refuted = stored(passed, "group on ext4: a device with FUA can lose a write");
    assertFalse(refuted.rows().getFirst().judged().passed());
    assertEquals(StoredVerdict.Kind.NOT_JUDGED, refuted.answer().verdict());
    CrashResult other = stored(passed, "sync on ext4: a device with FUA can lose a write");
    assertEquals(passed.rows(), other.rows());
    assertEquals(StoredVerdict.Kind.PASSED, other.answer().verdict());
  }

  private static CrashResult stored(CrashResult result, String warning) {
    String text = JsonText.pretty(List.of(result.with(List.of(warning))));
    return new JsonReader(SchemaVersion.CURRENT)
        .list(Path.of(CrashResult.FILE), text.getBytes(StandardCharsets.UTF_8), CrashResult.class)
        .getFirst();
  }

  @Test
  void shouldNotPassAGuaranteeForPowerLossOnKillsAloneUnlessOnlyThoseWereAskedFor() {
    CrashRow kept = row(Variant.GROUP, 0);
    CrashResult killed =
        result(CrashRow.of(kept.log(), CrashClass.KILL, "ext4", kept.outcome()), true);
    assertFalse(new CrashAnswer(killed, Set.of(), true).verdict().passed());
    assertEquals(
        "group kept its guarantee in all 800 crash states (kill) on ext4, after up to 500 writes;"
            + " power loss not tested",
        new CrashAnswer(killed, Set.of(CrashClass.KILL), true).verdict().sentence());
  }

  @Test
  void shouldFailWhereAGuaranteeIsBrokenWhateverElseHappened() {
    CrashRow broken = row(Variant.GROUP, 7);
    assertEquals(ExitCode.DATA_LOST, code(broken, true, RunStatus.COMPLETE));
    assertEquals(ExitCode.DATA_LOST, code(broken, false, RunStatus.INTERRUPTED));
    CrashRow allowed = row(Variant.BUFFERED, 7);
    assertEquals(ExitCode.OK, code(allowed, true, RunStatus.COMPLETE));
    assertEquals(ExitCode.INCONCLUSIVE, code(allowed, false, RunStatus.COMPLETE));
    assertEquals(ExitCode.INTERRUPTED, code(allowed, true, RunStatus.INTERRUPTED));
  }

  @Test
  void shouldNotPassAFaultThatNeverStruckOrHasNoControl() {
    CrashRow kept = row(Variant.GROUP, 0);
    assertEquals(ExitCode.OK, code(kept, true, RunStatus.COMPLETE));

    CrashRow missed = CrashRow.skipped(kept.log(), CrashClass.FULL, "ext4", "it never struck");
    assertEquals(ExitCode.INCONCLUSIVE, code(missed, true, RunStatus.COMPLETE));
    CrashRow unproved = CrashRow.of(kept.log(), CrashClass.EIO, "ext4", kept.outcome());
    assertEquals(ExitCode.INCONCLUSIVE, code(unproved, true, RunStatus.COMPLETE));
  }
}
