package org.ackmark.results.tune;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ackmark.results.Quantities;
import org.ackmark.results.crash.LossBound;

/** Words a tuning result in sentences that terminal and report share. Immutable. */
public final class TuneWords {

  private final TuneResult result;

  public TuneWords(TuneResult result) {
    this.result = result;
  }

  public String answer() {
    TunedSetting best = result.best();
    return switch (result.outcome()) {
      case MET ->
          "%s: %s%s; when %s it %s (%s)."
              .formatted(
                  best.inUse()
                      ? "Keep the setting in use, " + best.setting()
                      : "Take " + best.setting(),
                  measurements(best),
                  margin(best),
                  result.crash(),
                  best.losesNothing() ? "loses nothing" : "may lose " + best.mayLose().inWords(),
                  best.lossKnown());
      case NOT_MET ->
          "No setting meets %s here; %s comes nearest: %s."
              .formatted(asked(), best.setting(), reason(best));
      case INCONCLUSIVE ->
          "Inconclusive: the loads did not show that a setting meets %s. The best, unverified, is %s: %s."
              .formatted(asked(), best.setting(), measurements(best));
    };
  }

  public String headline() {
    TunedSetting best = result.best();
    String p99 = best.p99Ns() == null ? "" : " with a p99 of " + Quantities.time(best.p99Ns());
    return switch (result.outcome()) {
      case MET -> best.setting() + " does what was asked," + p99;
      case NOT_MET -> "Nothing does what was asked; " + best.setting() + " comes nearest," + p99;
      case INCONCLUSIVE -> "Inconclusive; " + best.setting() + " comes nearest," + p99;
    };
  }

  /** Returns further remarks, one sentence each. */
  public List<String> remarks() {
    List<String> remarks = new ArrayList<>(result.notes());
    if (result.settle() != null) {
      remarks.add(result.settle());
    }
    result
        .looser()
        .ifPresent(looser ->
            remarks.add(
                "If %s may be lost: %s, p99 about %s (one short trial)."
                    .formatted(
                        looser.mayLose().inWords(),
                        looser.setting(),
                        Quantities.time(looser.p99Ns()))));
    return remarks;
  }

  /** Returns why a setting was not chosen, or its measurements if those are the reason. */
  public String reason(TunedSetting setting) {
    if (setting.reason() == null) {
      return measurements(setting);
    }
    return setting.p99Ns() == null
        ? setting.reason()
        : setting.reason() + ": p99 " + Quantities.time(setting.p99Ns());
  }

  private String asked() {
    String rate =
        result.ratePerSecond() == null ? "" : Quantities.number(result.ratePerSecond()) + "/s";
    String times = result.bounds() == null ? "" : result.bounds();
    LossBound loss = result.tolerated();
    return "%s%s%s and loses %s when %s"
        .formatted(
            times,
            times.isEmpty() || rate.isEmpty() ? "" : " at ",
            rate,
            (loss.isNothing() ? "" : "at most ") + loss.inWords(),
            result.crash());
  }

  private String measurements(TunedSetting setting) {
    String at =
        setting.ratePerSecond() == null
            ? ""
            : " at " + Quantities.number(setting.ratePerSecond()) + "/s";
    if (setting.p99Ns() == null) {
      return "not measured" + at;
    }
    String range =
        setting.p99LowNs() == null || setting.p99HighNs() == null
            ? ""
            : Quantities.time(setting.p99LowNs())
                + " to "
                + Quantities.time(setting.p99HighNs())
                + " in ";
    return "p99 %s%s (%s%s)"
        .formatted(
            Quantities.time(setting.p99Ns()),
            at,
            range,
            Quantities.count(setting.blocks(), "block"));
  }

  private String margin(TunedSetting setting) {
    return setting.marginPercent() == null
        ? ""
        : String.format(
            Locale.ROOT,
            ", even at the upper end %.0f %% below the limit of %s",
            setting.marginPercent(),
            result.bounds());
  }
}
