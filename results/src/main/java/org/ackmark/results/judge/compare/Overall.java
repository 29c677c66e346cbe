package org.ackmark.results.judge.compare;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;

/**
 * The overall verdict of a performance comparison, which is the worst of the verdicts on the
 * individual benchmarks.
 *
 * <p>As a control, a run can measure a second copy of the base build. If these identical copies
 * perform differently, neither a change nor its absence is confirmed.
 *
 * @param advice why the overall verdict is less certain than the individual verdicts; null if it is
 *     not
 */
record Overall(ChangeKind verdict, String advice) {
  private enum Needed implements Evidence {
    TWO_BUILDS,
    FINISHED_RUN,
    LONG_OBSERVATIONS,
    CONTROL_RESULTS,
    EQUAL_CONTROLS
  }

  /**
   * Returns the verdict on a candidate.
   *
   * @param run the run that measured the candidate
   * @param wrongBuild why the effects are not those of the candidate build; empty if they are
   */
  static Overall of(List<Effect> judged, List<Effect> controls, Run run, Optional<Gap> wrongBuild) {
    ChangeKind worst = worst(judged);
    return switch (worst) {
      case INCONCLUSIVE -> new Overall(worst, null); // each effect says what it lacks
      case REGRESSED ->
          differing(controls)
              .map(gap -> new Overall(ChangeKind.INCONCLUSIVE, gap.text()))
              .orElse(new Overall(worst, null));
      case SAME, IMPROVED -> {
        Verdict pass =
            Verdict.passIf(
                Needed.class,
                needed -> gap(needed, controls, run, wrongBuild),
                "no regression in " + Quantities.count(judged.size(), "benchmark"));
        yield pass.passed()
            ? new Overall(worst, null)
            : new Overall(ChangeKind.INCONCLUSIVE, pass.sentence());
      }
    };
  }

  private static Optional<Gap> gap(
      Needed needed, List<Effect> controls, Run run, Optional<Gap> wrongBuild) {
    return switch (needed) {
      case TWO_BUILDS -> wrongBuild;
      case FINISHED_RUN ->
          Gap.unless(
              run.status() != RunStatus.INTERRUPTED,
              "an interrupted run cannot pass",
              "finish it first");
      case LONG_OBSERVATIONS ->
          Gap.unless(
              run.claimsFigures(),
              "the profile '" + run.profileName() + "' is too short to measure anything",
              "use the profile gate");
      case CONTROL_RESULTS ->
          ofControl(
              controls.stream().filter(control -> control.failure() != null),
              "lacks results for %s: the verdict is not confirmed"::formatted);
      case EQUAL_CONTROLS -> differing(controls);
    };
  }

  private static Optional<Gap> differing(List<Effect> controls) {
    return ofControl(
        controls.stream().filter(control -> changed(control.verdict())),
        "differs from the base (%s): the verdict is not confirmed"::formatted);
  }

  private static Optional<Gap> ofControl(Stream<Effect> faulty, UnaryOperator<String> fault) {
    return faulty
        .findFirst()
        .map(control -> fault.apply(control.point().variant()))
        .map(what -> new Gap("the control arm, a copy of the base, " + what, "repeat the run"));
  }

  private static boolean changed(ChangeKind verdict) {
    return verdict == ChangeKind.REGRESSED || verdict == ChangeKind.IMPROVED;
  }

  private static ChangeKind worst(List<Effect> judged) {
    return judged.stream()
        .map(Effect::verdict)
        .filter(Objects::nonNull)
        .min(Comparator.comparing(Outcome::of))
        .orElse(ChangeKind.INCONCLUSIVE);
  }
}
