package org.ackmark.results.judge.systems;

import java.util.function.ToLongFunction;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.crash.WorstLoss;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;

/** Says in how many runs a setting lost what. Pure. */
public final class SettingLossText {
  private SettingLossText() {}

  /** Returns the worst loss with the number of runs: {@code none (30 runs)}. */
  public static String shortly(SettingLoss loss) {
    return "%s (%s)".formatted(LossLabels.words(loss.worst()), runs(loss));
  }

  /** Returns each kind of failure and the number of runs in which it occurred. */
  public static String sentence(SettingLoss loss) {
    String lost = part(loss, "lost data", RunLoss::losing);
    return Phrases.joined(
        ", and ",
        lost.isEmpty() ? "" : lost + " (" + atWorst(loss.amount()) + ")",
        part(loss, "was damaged", RunLoss::wrong),
        part(loss, "failed to restart", run -> run.refused() - run.late()),
        part(loss, "did not recover in time", RunLoss::late),
        part(loss, "recovered an incomplete, unacknowledged write", RunLoss::torn));
  }

  private static String atWorst(WorstLoss amount) {
    return switch (amount.kind()) {
      case WHOLE_RUN -> "at worst, most or all commits";
      case UNBOUNDED -> "with no known limit";
      case COMMITS -> "at worst " + LossLabels.words(amount);
      default -> "at worst " + LossLabels.words(amount) + " of commits";
    };
  }

  private static String part(SettingLoss loss, String what, ToLongFunction<RunLoss> states) {
    long count = loss.runs().stream().filter(run -> states.applyAsLong(run) > 0).count();
    return count == 0 ? "" : "%s in %s of %s".formatted(what, Quantities.number(count), runs(loss));
  }

  private static String runs(SettingLoss loss) {
    return Quantities.count(loss.runs().size(), "run");
  }
}
