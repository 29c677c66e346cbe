package org.ackmark.results.show.table;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.answer.SizeLatencies;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.judge.tune.Alternative;
import org.ackmark.results.judge.tune.KnobCurve;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.tune.TunedSetting;
import org.ackmark.results.judge.tune.TunedSetting.Place;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Terms;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Tone;

/**
 * Describes a tuning result: the recommendation, followed by the reasons for rejecting the other
 * settings.
 */
public final class TuneText {
  private static final int INDENT = 4;

  private TuneText() {}

  /** Returns the answer, what it gains, and the verdict of each quorum or number of shards. */
  public static Document brief(TuneResult result) {
    return new Document(INDENT).strong(new TuneWords(result).answer()).add(evidence(result));
  }

  /** Returns the {@link #brief} text without the answer. */
  public static Document evidence(TuneResult result) {
    Document text = new Document(INDENT);
    if (result.baseline() != null && result.best().p99Ns() != null) {
      text.space().table(beside(result.best(), result.baseline()));
    }
    if (result.alternatives() != null) {
      text.space().table(verdicts(result.alternatives()));
    }
    text.space();
    new TuneWords(result).notes().forEach(text::paragraph);
    return text.apart(SizeLatencies.document(Stream.ofNullable(result.sizes()).toList()));
  }

  private static Columns<TunedSetting> beside(TunedSetting best, TunedSetting baseline) {
    String first = best.place() == Place.RECOMMENDED ? "recommended" : "nearest";
    boolean plain =
        TuneWords.withoutAlternative(baseline).equals(baseline.options().get("variant"));
    String second = baseline.inUse() ? "in use" : plain ? "default" : "untuned";
    return Columns.of(List.of(best, baseline))
        .text("", it -> it.equals(best) ? first : second)
        .text("setting", TuneWords::withoutAlternative)
        .number("p50", it -> time(it.p50Ns()))
        .number("p99", it -> time(it.p99Ns()))
        .number("tests", it -> Integer.toString(it.blocks()));
  }

  private static Columns<Alternative> verdicts(List<Alternative> alternatives) {
    return Columns.of(alternatives)
        .text(
            alternatives.getFirst().name().contains("shard") ? "shards" : "quorum",
            Alternative::name)
        .text("best setting", it -> TuneWords.withoutAlternative(it.setting()))
        .number("rate", it -> rate(it.setting().ratePerSecond()))
        .number("p50", it -> time(it.setting().p50Ns()))
        .number("p99", it -> time(it.setting().p99Ns()))
        .text(
            "verdict",
            it ->
                switch (it.outcome()) {
                  case MET -> Terms.cell(Terms.PASSED);
                  case NOT_MET -> Terms.cell(Terms.FAILED);
                  case INCONCLUSIVE -> Terms.cell(Terms.INCONCLUSIVE);
                })
        .without(hasOneRate(alternatives) ? List.of("rate") : List.of());
  }

  private static boolean hasOneRate(List<Alternative> alternatives) {
    return alternatives.stream().map(it -> it.setting().ratePerSecond()).distinct().count() == 1;
  }

  private static String rate(Long perSecond) {
    return perSecond == null ? "" : Quantities.number(perSecond) + "/s";
  }

  private static String time(Long ns) {
    return ns == null ? "" : Quantities.time(ns);
  }

  /**
   * Returns what a search that was stopped has measured, with the lowest p99 of each rate first.
   */
  public static Document unfinished(LoadNames names, List<Tradeoffs> tables) {
    List<Summary> tried =
        Tradeoffs.allRows(tables).stream()
            .map(Tradeoff::summary)
            .filter(it -> responseP99Ns(it) != null)
            .sorted(
                Comparator.comparing((Summary it) ->
                        Replication.of(it.point()).map(Replication::replicas).orElse(0))
                    .thenComparingLong(TuneText::offered)
                    .thenComparing(TuneText::responseP99Ns))
            .toList();
    Document text =
        new Document(INDENT)
            .paragraph(
                "The search has no answer, so none of these settings is verified. --format csv has"
                    + " all measurements.");
    return tried.isEmpty()
        ? text
        : text.space()
            .table(
                Columns.of(tried)
                    .text("setting", it -> names.of(it.point()))
                    .number("rate", it -> rate(offered(it)))
                    .number("p99", it -> time(responseP99Ns(it)))
                    .number("tests", it -> Integer.toString(it.used())));
  }

  private static long offered(Summary load) {
    return (long) load.point().offeredPerSecond();
  }

  private static Long responseP99Ns(Summary load) {
    Double ns = load.metrics().get(Metric.RESPONSE_P99_NS.label());
    return ns == null ? null : Long.valueOf(Math.round(ns));
  }

  public static Document document(TuneResult result) {
    return brief(result).add(details(result));
  }

  /** Returns the diagnoses, and the reasons against the other settings. */
  public static Document details(TuneResult result) {
    TuneWords words = new TuneWords(result);
    Document text = new Document(INDENT);
    words.diagnoses().forEach(text::paragraph);
    words.alternatives().forEach(text::paragraph);
    List<TunedSetting> others =
        result.notable().stream()
            .skip(1)
            .filter(setting -> setting.place() != Place.LOOSER)
            .toList();
    Map<String, String> named = new LinkedHashMap<>(); // by reason, which many share
    others.forEach(other ->
        named.merge(words.reason(other), name(other), (before, more) -> before + ", " + more));
    if (!named.isEmpty()) {
      text.space().paragraph("Settings not chosen:");
      int longest = named.values().stream().mapToInt(String::length).max().orElse(0);
      named.forEach((reason, names) -> text.define(Tone.PLAIN, names, longest, reason));
    }
    result.curves().stream()
        .filter(KnobCurve::numeric)
        .findFirst()
        .ifPresent(curve -> text.paragraph(curve(curve)));
    result.skippedKnobs().forEach(skipped -> text.paragraph("Not searched: " + skipped + "."));
    return text;
  }

  private static String curve(KnobCurve curve) {
    String points =
        curve.points().stream()
            .map(point -> Quantities.time(point.p99Ns()) + " at " + point.label())
            .collect(Collectors.joining(", "));
    return "In the search, p99 of %s by %s: %s.".formatted(curve.setting(), curve.knob(), points);
  }

  private static String name(TunedSetting setting) {
    String use = setting.inUse() ? ", in use" : "";
    return setting.setting() + (setting.place() == Place.RUNNER_UP ? ", runner-up" : "") + use;
  }
}
