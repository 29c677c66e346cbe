package org.ackmark.results.show.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.tune.Alternative;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.tune.TunedSetting;
import org.ackmark.results.judge.tune.TunedSetting.Time;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;

/** Formats a tuning result as sentences for both the terminal and the HTML report. Immutable. */
public record TuneWords(TuneResult result) {
  private static final Pattern QUORUM = Pattern.compile(" on (\\d+)/(\\d+)/(\\d+) (\\w+)");

  public String answer() {
    TunedSetting best = result.best();
    return switch (result.outcome()) {
      case MET ->
          "%s%s: %s%s; when %s it %s (%s)."
              .formatted(
                  best.inUse() ? "Keep the setting in use, " + title(best) : "Use " + title(best),
                  subject(),
                  measurements(best),
                  margin(best),
                  result.crash(),
                  best.knownFlaws() != null
                      ? "keeps its guarantee only apart from " + best.knownFlaws()
                      : best.mayLose().isNothing()
                          ? "loses nothing"
                          : "may lose " + best.mayLose().inWords(),
                  best.lossKnown());
      case NOT_MET ->
          "No setting meets %s here; %s comes nearest: %s."
              .formatted(asked(), title(best), reason(best));
      case INCONCLUSIVE ->
          "Inconclusive: the tests did not show that a setting meets %s. The best unverified setting is %s: %s."
              .formatted(asked(), title(best), measurements(best));
    };
  }

  /** Returns the name of a setting, with a usual quorum in the words of other commands. */
  private static String title(TunedSetting setting) {
    return QUORUM
        .matcher(setting.setting())
        .replaceFirst(it -> {
          int[] nrw = IntStream.of(1, 2, 3).map(i -> Integer.parseInt(it.group(i))).toArray();
          return nrw[1] + nrw[2] == nrw[0] + 1 ? " on $3 of $1 replicas ($4)" : "$0";
        });
  }

  /** Returns a sentence for each of several alternatives. */
  public List<String> alternatives() {
    return result.alternatives() == null
        ? List.of()
        : result.alternatives().stream()
            .map(it ->
                "%s with %s: %s."
                    .formatted(it.clause(), withoutAlternative(it.setting()), reason(it.setting())))
            .toList();
  }

  /** Returns the name of a setting without its quorum or shards. */
  public static String withoutAlternative(TunedSetting setting) {
    return setting.setting().replaceFirst(" on \\d+(/| shards).*", "");
  }

  public String headline() {
    TunedSetting best = result.best();
    String times =
        best.quotedTimes().stream()
            .map(time -> "a " + time.statistic() + " of " + Quantities.time(time.ns()))
            .collect(Collectors.joining(" and "));
    String with = subject() + (times.isEmpty() ? "" : ", with " + times);
    return switch (result.outcome()) {
      case MET -> title(best) + " meets the requirement" + with;
      case NOT_MET -> "No setting meets the requirement; " + title(best) + " comes nearest" + with;
      case INCONCLUSIVE -> "Inconclusive; " + title(best) + " comes nearest" + with;
    };
  }

  public List<String> diagnoses() {
    return Objects.requireNonNullElse(result.diagnoses(), List.of());
  }

  /** Returns what else the user must know or can do, one sentence each. */
  public List<String> notes() {
    List<String> remarks = new ArrayList<>(result.notes());
    remarks.removeAll(diagnoses());
    if (result.planNs() != null) {
      remarks.addFirst(
          "Plan for %s, which allows for variation between runs."
              .formatted(times(result.planNs())));
    }
    if (result.settle() != null) {
      remarks.add(result.settle());
    }
    for (Alternative open :
        Objects.requireNonNullElse(result.alternatives(), List.<Alternative>of())) {
      if (open.settle() != null && !open.settle().equals(result.settle())) {
        remarks.add(open.name() + ": " + open.settle());
      }
    }
    result
        .worthwhileLooser()
        .ifPresent(looser ->
            remarks.add(
                "If you can accept losing %s, consider %s: its p99 was about %s in one short trial."
                    .formatted(
                        looser.mayLose().inWords(),
                        looser.setting(),
                        Quantities.time(looser.p99Ns()))));
    return remarks;
  }

  /** Says why a setting that passed its load tests is not recommended. */
  public static String planTooHigh(Map<String, Long> planNs) {
    return "The load tests passed, but another run may miss the objective: you would have to plan for %s. Relax --slo, or lower the rate."
        .formatted(times(planNs));
  }

  private static String times(Map<String, Long> planNs) {
    List<String> times = new ArrayList<>();
    planNs.forEach((name, ns) -> times.add("a " + name + " of " + Quantities.time(ns)));
    return Phrases.listed("and", times);
  }

  /** Returns why a setting was not chosen, or its measurements if those are the reason. */
  public String reason(TunedSetting setting) {
    if (setting.reason() == null) {
      return measurements(setting);
    }
    String times =
        setting.quotedTimes().stream().map(TuneWords::figure).collect(Collectors.joining(" and "));
    return times.isEmpty() ? setting.reason() : setting.reason() + ": " + times;
  }

  private String subject() {
    return result.storeKeys() == null ? "" : " for puts into the store";
  }

  private String asked() {
    String rate =
        result.ratePerSecond() == null ? "" : Quantities.number(result.ratePerSecond()) + "/s";
    String times = result.bounds() == null ? "" : result.bounds();
    LossBound loss = result.tolerated();
    return "%s%s%s%s and loses %s when %s"
        .formatted(
            times,
            times.isEmpty() || rate.isEmpty() ? "" : " at ",
            rate,
            subject(),
            (loss.isNothing() ? "" : "at most ") + loss.inWords(),
            result.crash());
  }

  private String measurements(TunedSetting setting) {
    String at =
        setting.ratePerSecond() == null
            ? ""
            : " at " + Quantities.number(setting.ratePerSecond()) + "/s";
    List<Time> times = setting.quotedTimes();
    if (times.isEmpty()) {
      return "not measured" + at;
    }
    String blocks = Quantities.count(setting.blocks(), "block");
    if (times.size() == 1) {
      Time only = times.getFirst();
      return "%s%s (%s%s)"
          .formatted(figure(only), at, range(only).map(it -> it + " in ").orElse(""), blocks);
    }
    return times.stream()
        .map(time -> figure(time) + range(time).map(it -> " (" + it + ")").orElse(""))
        .collect(Collectors.joining(" and ", "", at + " in " + blocks));
  }

  private static String figure(Time time) {
    return time.statistic() + " " + Quantities.time(time.ns());
  }

  private static Optional<String> range(Time time) {
    return time.lowNs() == null || time.highNs() == null
        ? Optional.empty()
        : Optional.of(Quantities.time(time.lowNs()) + " to " + Quantities.time(time.highNs()));
  }

  private String margin(TunedSetting setting) {
    return setting.marginPercent() == null
        ? ""
        : String.format(
            Locale.ROOT,
            ", with the upper confidence bound %.0f %% below the limit of %s",
            setting.marginPercent(),
            result.bounds());
  }
}
