package org.ackmark.results.tune;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ackmark.results.Quantities;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;
import org.ackmark.results.tune.TunedSetting.Place;

/**
 * Renders a tuning result for a terminal: the recommendation, followed by the reasons for rejecting
 * the other settings.
 */
public final class TuneText {
  private static final int INDENT = 4;
  private static final String GAP = "  ";

  private TuneText() {}

  public static String render(TuneResult result, TableStyle style) {
    TuneWords words = new TuneWords(result);
    List<String> lines = new ArrayList<>();
    Wrapping.lines(style.printable(words.answer()), style.width(), INDENT)
        .forEach(line -> lines.add(style.strong(line)));
    words
        .remarks()
        .forEach(
            remark -> lines.addAll(Wrapping.lines(style.printable(remark), style.width(), INDENT)));
    List<TunedSetting> others =
        result.notable().stream()
            .skip(1)
            .filter(setting -> setting.place() != Place.LOOSER)
            .toList();
    Map<String, String> named = new LinkedHashMap<>(); // by reason, which many share
    others.forEach(other ->
        named.merge(words.reason(other), name(other), (before, more) -> before + ", " + more));
    if (!named.isEmpty()) {
      lines.add("");
      lines.add("Settings not chosen:");
      int longest = named.values().stream().mapToInt(String::length).max().orElse(0);
      int column = Math.min(longest, style.width() / 3);
      named.forEach((reason, names) -> lines.addAll(other(names, reason, column, style)));
    }
    result.curves().stream()
        .filter(KnobCurve::numeric)
        .findFirst()
        .ifPresent(curve -> lines.addAll(curve(curve, style)));
    for (String skipped : result.skippedKnobs()) {
      lines.addAll(
          Wrapping.lines(style.printable("Not searched: " + skipped + "."), style.width(), INDENT));
    }
    return String.join(System.lineSeparator(), lines) + System.lineSeparator();
  }

  private static List<String> curve(KnobCurve curve, TableStyle style) {
    String points =
        curve.points().stream()
            .map(point -> Quantities.time(point.p99Ns()) + " at " + point.label())
            .collect(Collectors.joining(", "));
    String text = "p99 of %s by %s: %s.".formatted(curve.setting(), curve.knob(), points);
    return Wrapping.lines(style.printable(text), style.width(), INDENT);
  }

  private static String name(TunedSetting setting) {
    String use = setting.inUse() ? ", in use" : "";
    return setting.setting() + (setting.place() == Place.RUNNER_UP ? ", runner-up" : "") + use;
  }

  /** Returns names and reason side by side, or one above the other if the names are too long. */
  private static List<String> other(String names, String reason, int column, TableStyle style) {
    String shown = style.printable(names);
    List<String> lines = new ArrayList<>();
    if (shown.length() > column) {
      Wrapping.lines(shown, style.width() - GAP.length(), 0).forEach(line -> lines.add(GAP + line));
      shown = "";
    }
    String begin = GAP + shown + " ".repeat(column - shown.length()) + GAP;
    lines.addAll(Wrapping.beside(begin, style.printable(reason), style.width()));
    return lines;
  }
}
