package org.ackmark.results.judge.crash;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Quantities;

/**
 * The crash test result for one log, kind of crash and file system. The constructor rejects a
 * verdict that contradicts the measured outcome. Immutable.
 *
 * @param log the log and its guarantee
 * @param crashClass the kind of crash
 * @param fileSystem such as {@code ext4}; for a simulated disk, its ordering model
 * @param verdict whether it lost more than its guarantee allows
 * @param reason why the guarantee is broken or why there is no verdict; absent otherwise
 * @param gap what is missing for a verdict, and its remedy; absent if there is a verdict. Since 1.6
 * @param lossProbabilityBound the 95 % upper confidence bound on the probability that a run's crash
 *     loses data; absent if data was lost
 * @param outcome the measured losses; absent if the row was skipped
 * @param knownFlaws the accepted groups that apply to it, even if they did not show; absent if a
 *     failure belongs to none. Since 1.7
 */
@RecordBuilder
public record CrashRow(
    @JsonUnwrapped CrashedLog log,
    CrashClass crashClass,
    String fileSystem,
    CrashVerdict verdict,
    String reason,
    Gap gap,
    Double lossProbabilityBound,
    CrashOutcome outcome,
    List<String> knownFlaws)
    implements CrashRowBuilder.With {
  private static final String REPEAT = "repeat the test";

  /** Checks that the verdict matches the outcome. */
  public CrashRow {
    Checks.present("log", log);
    Checks.present("crashClass", crashClass);
    Checks.text("fileSystem", fileSystem);
    Checks.present("verdict", verdict);
    knownFlaws =
        (verdict != CrashVerdict.BROKEN && verdict != CrashVerdict.KEPT)
                || knownFlaws == null
                || knownFlaws.isEmpty()
            ? null
            : List.copyOf(knownFlaws);
    if (verdict.needsReason() != (reason != null)) {
      throw new IllegalArgumentException(
          "verdict="
              + verdict
              + (reason == null ? " requires a reason" : " does not allow reason=" + reason));
    }
    if (reason != null && verdict != CrashVerdict.BROKEN) {
      Checks.present("gap", gap);
    }
    if ((verdict == CrashVerdict.SKIPPED) != (outcome == null)) {
      throw new IllegalArgumentException(
          "verdict="
              + verdict
              + (outcome == null ? " requires an outcome" : " must not have an outcome"));
    }
    if (outcome != null && verdict != CrashVerdict.NOT_JUDGED) {
      CrashVerdict judged = implied(log, crashClass, outcome);
      if (verdict != judged) {
        throw new IllegalArgumentException(
            "verdict=" + verdict + ", but the outcome implies " + judged);
      }
    }
    if (lossProbabilityBound != null && (outcome == null || !outcome.lostNothing())) {
      throw new IllegalArgumentException(
          "lossProbabilityBound=%s, allowed only if the crash test ran and lost no records"
              .formatted(lossProbabilityBound));
    }
  }

  /** Returns a row whose verdict compares the outcome with the log's guarantee. */
  public static CrashRow of(
      CrashedLog log, CrashClass crashClass, String fileSystem, CrashOutcome outcome) {
    List<String> broken =
        Breach.of(log, crashClass, outcome).stream()
            .map(it -> LossLabels.breach(it, log.mayLose(crashClass), crashClass))
            .toList();
    return new CrashRow(
        log,
        crashClass,
        fileSystem,
        implied(log, crashClass, outcome),
        broken.isEmpty() ? null : String.join("; ", broken),
        null,
        outcome.lostNothing() ? outcome.lossProbabilityBound() : null,
        outcome,
        null);
  }

  public static CrashRow skipped(
      CrashedLog log, CrashClass crashClass, String fileSystem, String reason) {
    Gap gap = new Gap(reason, REPEAT);
    return new CrashRow(
        log, crashClass, fileSystem, CrashVerdict.SKIPPED, reason, gap, null, null, null);
  }

  /** Returns a skipped row that needs another remedy than a repeat. */
  public static CrashRow skipped(
      CrashedLog log, CrashClass crashClass, String fileSystem, Gap gap) {
    return skipped(log, crashClass, fileSystem, gap.text()).withGap(gap);
  }

  /** Returns a copy without a verdict. A skipped row is returned unchanged. */
  public CrashRow notJudged(String why) {
    return notJudged(why, new Gap(why, REPEAT));
  }

  public CrashRow notJudged(Gap missing) {
    return notJudged(missing.text(), missing);
  }

  private CrashRow notJudged(String why, Gap missing) {
    return outcome == null
        ? this
        : with()
            .verdict(CrashVerdict.NOT_JUDGED)
            .reason(why)
            .gap(missing)
            .lossProbabilityBound(null)
            .build();
  }

  /** Returns a copy without a verdict if there is a gap. A loss that was found stands. */
  public CrashRow lacking(Optional<Gap> gap) {
    return gap.isEmpty() || fails() || !hasVerdict() ? this : notJudged(gap.get());
  }

  /** What a row needs to pass. */
  private enum Needed implements Evidence {
    /** The test ran, its controls lost what they should, and it left out no kind of state. */
    VALID_TEST,
    ENOUGH_STATES,
    /** A state that a known flaw has damaged can't show another. */
    UNDAMAGED_STATES
  }

  /**
   * Returns whether the log is shown to keep its guarantee in this kind of crash, apart from known
   * flaws.
   */
  public Verdict judged() {
    if (fails()) {
      return new Verdict.Failed(reason);
    }
    String states = Quantities.count(outcome == null ? 0 : outcome.statesDistinct(), "crash state");
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case VALID_TEST -> hasVerdict() ? Optional.empty() : Optional.of(gap);
              case ENOUGH_STATES ->
                  Gap.unless(
                      outcome.isConclusive(),
                      "too few crashes were tested (%s of %s)"
                          .formatted(states, Quantities.count(outcome.independentRuns(), "run")),
                      "use --states %s or more".formatted(CrashOutcome.MIN_STATES));
              case UNDAMAGED_STATES ->
                  Gap.unless(
                      outcome.statesTried()
                              - (log.mayLose(crashClass).isNothing()
                                  ? outcome.failing()
                                  : outcome.damaged())
                          >= CrashOutcome.MIN_STATES / 2,
                      "known flaws spoiled nearly all crash states",
                      "fix them, or increase --states");
            },
        (knownFlaws != null ? "no new flaw showed in " : "the guarantee held in ") + states);
  }

  /** Returns a copy in which the log has the label that a run gave it. */
  public CrashRow named(String name) {
    return withLog(log.withVariant(name));
  }

  public boolean isSameCase(CrashRow row) {
    return log.variant().equals(row.log.variant())
        && crashClass == row.crashClass
        && fileSystem.equals(row.fileSystem);
  }

  /** Returns whether the row has a verdict: it was not skipped, and its controls passed. */
  public boolean hasVerdict() {
    return verdict != CrashVerdict.NOT_JUDGED && verdict != CrashVerdict.SKIPPED;
  }

  public boolean cutsPower() {
    return crashClass == CrashClass.POWER || crashClass == CrashClass.SIMULATED;
  }

  public boolean broken() {
    return verdict == CrashVerdict.BROKEN;
  }

  /** Returns whether it is broken by more than known flaws. */
  public boolean fails() {
    return broken() && knownFlaws == null;
  }

  private static CrashVerdict implied(CrashedLog log, CrashClass crashClass, CrashOutcome outcome) {
    if (!Breach.of(log, crashClass, outcome).isEmpty()) {
      return CrashVerdict.BROKEN;
    }
    return log.mayLose(crashClass).isLimited() ? CrashVerdict.KEPT : CrashVerdict.NO_PROMISE;
  }
}
