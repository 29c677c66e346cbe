package org.ackmark.results.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ackmark.results.Quantities;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.text.Grid;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.text.TableStyle;

/**
 * Renders a performance comparison for a terminal, with each metric's change and confidence
 * interval. Only the primary metric of each benchmark gets a verdict. Immutable.
 */
public final class ComparisonTable {
  private static final int MAX_NAMED = 5;

  private final Comparison comparison;
  private final TableStyle style;

  private ComparisonTable(Comparison comparison, TableStyle style) {
    this.comparison = comparison;
    this.style = style;
  }

  /** Returns the comparison as text, with a final line end. */
  public static String render(Comparison comparison, TableStyle style) {
    return new ComparisonTable(comparison, style).text();
  }

  private String text() {
    List<String> lines = new ArrayList<>();
    lines.addAll(head());
    lines.add("");
    if (comparison.outcome() == Outcome.BROKEN) { // nobody should read the speed of such a log
      style
          .wrapped("BROKEN: " + comparison.guarantee().sentence(), 2)
          .forEach(line -> lines.add(style.strong(line)));
      return String.join("\n", lines) + "\n";
    }
    lines.addAll(rows());
    lines.add("");
    Groups.by(comparison.dropped(), d -> d.reason(), d -> "block " + (d.block() + 1))
        .forEach((reason, blocks) ->
            style
                .wrapped("excluded for all arms: " + counted(blocks, ", ") + ": " + reason, 2)
                .forEach(line -> lines.add(style.warning(line))));
    if (comparison.judged().stream().anyMatch(e -> e.detectablePercent() != null)) {
      style.wrapped(detectable(), 2).forEach(line -> lines.add(style.faint(line)));
    }
    if (!comparison.controls().isEmpty()) {
      style.wrapped(control(), 2).forEach(line -> lines.add(style.faint(line)));
    }
    comparison.notes().forEach(note -> lines.addAll(style.wrapped("note: " + note, 2)));
    if (comparison.guarantee() != null) {
      lines.addAll(style.wrapped(comparison.guarantee().about("guarantee"), 2));
    }
    conclusions().stream()
        .flatMap(sentence -> style.wrapped(sentence, 2).stream())
        .forEach(line -> lines.add(style.strong(line)));
    return String.join("\n", lines).replaceAll("\n{3,}", "\n\n") + "\n";
  }

  private List<String> head() {
    List<String> lines = new ArrayList<>();
    String what =
        switch (comparison.design()) {
          case PAIRED_BLOCKS -> Quantities.count(comparison.blocks(), "block") + " in pairs";
          case SESSIONS -> "runs against a stored set, one value for each run";
          case TWO_RUNS -> "runs from different times, not interleaved";
          case ENVIRONMENTS -> "across environments";
        };
    lines.add(
        style.strong("profile " + style.printable(comparison.profileName()) + style.dot() + what));
    lines.add(side(comparison.base()));
    lines.add(side(comparison.candidate()));
    if (comparison.design() == Design.ENVIRONMENTS) {
      lines.add("");
      lines.add(style.strong("What differs between the environments"));
      List<String> differences = comparison.environment();
      lines.addAll(differences.isEmpty() ? List.of("  no recorded differences") : List.of());
      differences.forEach(difference -> lines.add("  " + style.printable(difference)));
    }
    return lines;
  }

  private String side(Side side) {
    String name = side.name().equals("base") ? "base" : "candidate";
    String runs =
        side.runs().size() == 1 ? "run " + side.runs().getFirst() : side.runs().size() + " runs";
    String arm = side.name().equals(name) ? "" : " (arm " + side.name() + ")";
    String builds = side.builds();
    return style.printable(
        String.format("  %-10s %s%s%s", name, runs, arm, builds.isEmpty() ? "" : ", " + builds));
  }

  private List<String> rows() {
    List<Effect> ordered = EffectCells.ordered(comparison.effects());
    if (ordered.isEmpty()) {
      return List.of("No benchmark can run with both the base and the candidate build.");
    }
    Grid whole = EffectCells.grid(ordered, false, style);
    boolean folded = !whole.fitsWhole();
    Grid grid = folded ? EffectCells.grid(ordered, true, style) : whole;
    List<String> lines = grid.top("");
    List<String> body = grid.body();
    for (int i = 0; i < body.size(); i++) {
      Effect effect = ordered.get(i);
      if (folded && effect.primary()) {
        String verdict = EffectCells.verdict(effect);
        String title = EffectCells.title(effect) + (verdict.isEmpty() ? "" : ": " + verdict);
        lines.add(coloured(effect, style.printable(title)));
      }
      lines.add(coloured(effect, body.get(i)));
    }
    List<Effect> noted =
        ordered.stream()
            .filter(e -> e.primary() && e.note() != null && e.failure() == null)
            .toList();
    Groups.by(noted, Effect::note, EffectCells::title)
        .forEach(
            (note, points) -> lines.addAll(style.wrapped(counted(points, ", ") + ": " + note, 2)));
    return lines;
  }

  private String coloured(Effect effect, String line) {
    if (!effect.primary()) {
      return style.faint(line);
    }
    boolean bad = effect.outcome().compareTo(Outcome.INCONCLUSIVE) <= 0 && effect.verdict() != null;
    return bad ? style.warning(line) : line;
  }

  private static String counted(List<String> parts, String separator) {
    return Phrases.first(MAX_NAMED, separator, parts);
  }

  private String detectable() {
    List<String> parts =
        comparison.judged().stream()
            .filter(e -> e.detectablePercent() != null)
            .map(e -> EffectCells.title(e) + " " + Quantities.percent(e.detectablePercent()))
            .toList();
    return String.format(
        Locale.ROOT,
        "with this noise, %.0f of 100 comparisons would detect a change of: %s",
        100 * comparison.rules().power(),
        String.join(", ", parts));
  }

  private String control() {
    List<String> parts =
        comparison.controls().stream()
            .map(e -> "%s %s".formatted(EffectCells.title(e), EffectCells.effect(e)))
            .limit(MAX_NAMED)
            .toList();
    return style.printable("control, the base against itself: " + String.join(", ", parts));
  }

  /** Returns the failures first, then the conclusion for the rest. */
  private List<String> conclusions() {
    String failed = listed(e -> e.failure() != null, e -> EffectCells.title(e) + ", " + e.note());
    if (failed.isEmpty()) {
      return List.of(conclusion());
    }
    if (comparison.verdict() == null) { // the last line must match the exit code
      return List.of(conclusion(), "FAILED: " + failed);
    }
    boolean more = !named(comparison.verdict()).isEmpty();
    return more ? List.of("FAILED: " + failed, conclusion()) : List.of("FAILED: " + failed);
  }

  private String conclusion() {
    if (comparison.noVerdict() != null) {
      return "NO VERDICT: " + comparison.noVerdict();
    }
    return switch (comparison.verdict()) {
      case REGRESSED -> "REGRESSED: " + named(ChangeKind.REGRESSED);
      case IMPROVED -> "IMPROVED: " + named(ChangeKind.IMPROVED);
      case SAME -> "SAME: no primary metric changed by more than its margin";
      case INCONCLUSIVE -> {
        String named = named(ChangeKind.INCONCLUSIVE);
        yield "INCONCLUSIVE: " + (named.isEmpty() ? "see the notes" : named);
      }
    };
  }

  private String named(ChangeKind verdict) {
    return listed(e -> e.verdict() == verdict && e.failure() == null, this::sentence);
  }

  private String listed(Predicate<Effect> which, Function<Effect, String> sentence) {
    return counted(comparison.judged().stream().filter(which).map(sentence).toList(), "; ");
  }

  private String sentence(Effect effect) {
    if (effect.effectPercent() == null) {
      return EffectCells.title(effect) + " has no value to compare";
    }
    String head =
        "%s %s %s, %s"
            .formatted(
                EffectCells.title(effect),
                effect.metric(),
                EffectCells.effect(effect),
                EffectCells.interval(effect));
    String margin =
        ", margin %s (%s)".formatted(Margin.range(effect.marginPercent()), effect.marginSource());
    return head + margin + more(effect);
  }

  private String more(Effect effect) {
    if (effect.moreSamples() == null) {
      return "";
    }
    String unit = comparison.design() == Design.PAIRED_BLOCKS ? "more block" : "more run";
    return ", about %s needed for a verdict"
        .formatted(Quantities.count(effect.moreSamples(), unit));
  }
}
