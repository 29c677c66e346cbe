package org.ackmark.results.compare;

import java.util.List;
import org.ackmark.results.RunStatus;

/**
 * The overall verdict of a performance comparison, which is the worst of the verdicts on the
 * individual benchmarks.
 *
 * <p>As a control, a run can measure a second copy of the base build. If these identical copies
 * perform differently, a change in the candidate build is reported as unconfirmed. The comparison
 * cannot pass if the control measurements failed or the run was interrupted.
 *
 * @param advice why the overall verdict is less certain than the individual verdicts; null if it is
 *     not
 */
record Overall(Verdict verdict, String advice) {
  private static final List<Verdict> WORST_FIRST =
      List.of(Verdict.REGRESSED, Verdict.INCONCLUSIVE, Verdict.IMPROVED, Verdict.SAME);

  static Overall of(List<Effect> judged, List<Effect> controls, RunStatus status) {
    Verdict verdict = worst(judged);
    boolean good = verdict == Verdict.SAME || verdict == Verdict.IMPROVED;
    String advice = null;
    if (good && status == RunStatus.INTERRUPTED) {
      advice = "an interrupted run cannot pass";
    }
    for (Effect control : controls.reversed()) {
      String variant = control.point().variant();
      if (changed(verdict) && changed(control.verdict())) {
        advice =
            "the control arm, a copy of the base, also differs from the base (%s): the change is not confirmed"
                .formatted(variant);
      } else if (good && control.failure() != null) {
        advice =
            "the control arm, a copy of the base, lacks results for "
                + variant
                + ": the verdict is not confirmed";
      }
    }
    return new Overall(advice == null ? verdict : Verdict.INCONCLUSIVE, advice);
  }

  private static boolean changed(Verdict verdict) {
    return verdict == Verdict.REGRESSED || verdict == Verdict.IMPROVED;
  }

  private static Verdict worst(List<Effect> judged) {
    return WORST_FIRST.stream()
        .filter(verdict -> judged.stream().anyMatch(effect -> effect.verdict() == verdict))
        .findFirst()
        .orElse(Verdict.INCONCLUSIVE);
  }
}
