package org.ackmark.results.tune;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ackmark.results.Quantities;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Tone;
import org.ackmark.results.tune.TunedSetting.Place;

/**
 * Describes a tuning result: the recommendation, followed by the reasons for rejecting the other
 * settings.
 */
public final class TuneText {
  private static final int INDENT = 4;

  private TuneText() {}

  public static Document document(TuneResult result) {
    TuneWords words = new TuneWords(result);
    Document text = new Document(INDENT);
    words.alternatives().forEach(text::paragraph);
    text.space().strong(words.answer());
    words.remarks().forEach(text::paragraph);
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
