package org.ackmark.results.compare;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ackmark.results.Quantities;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.text.Tone;

/**
 * Describes a performance comparison, with each metric's change and confidence interval. Only the
 * primary metric of each benchmark gets a verdict.
 */
public final class ComparisonTable {
  private static final int MAX_NAMED = 5;

  private final Comparison comparison;
  private final Document text = new Document(2);

  private ComparisonTable(Comparison comparison) {
    this.comparison = comparison;
  }

  public static Document document(Comparison comparison) {
    return new ComparisonTable(comparison).all();
  }

  private Document all() {
    addHead();
    text.space();
    if (comparison.outcome() == Outcome.BROKEN) { // nobody should read the speed of such a log
      return text.strong("BROKEN: " + comparison.guarantee().sentence());
    }
    addRows();
    text.space();
    Groups.by(comparison.dropped(), d -> d.reason(), d -> "block " + (d.block() + 1))
        .forEach((reason, blocks) ->
            text.warning("excluded for all arms: " + counted(blocks, ", ") + ": " + reason));
    if (comparison.judged().stream().anyMatch(e -> e.detectablePercent() != null)) {
      text.faint(detectable());
    }
    if (!comparison.controls().isEmpty()) {
      text.faint(control());
    }
    comparison.notes().forEach(note -> text.paragraph("note: " + note));
    if (comparison.guarantee() != null) {
      text.paragraph(comparison.guarantee().about("guarantee"));
    }
    conclusions().forEach(text::strong);
    return text;
  }

  private void addHead() {
    String what =
        switch (comparison.design()) {
          case PAIRED_BLOCKS -> Quantities.count(comparison.blocks(), "block") + " in pairs";
          case SESSIONS -> "runs against a stored set, one value for each run";
          case TWO_RUNS -> "runs from different times, not interleaved";
          case ENVIRONMENTS -> "across environments";
        };
    text.heading("profile " + comparison.profileName() + " · " + what);
    addSide(comparison.base());
    addSide(comparison.candidate());
    if (comparison.design() == Design.ENVIRONMENTS) {
      text.space().heading("What differs between the environments");
      List<String> differences = comparison.environment();
      (differences.isEmpty() ? List.of("no recorded differences") : differences)
          .forEach(difference -> text.beside("  ", difference));
    }
  }

  private void addSide(Side side) {
    String name = side.name().equals("base") ? "base" : "candidate";
    String runs =
        side.runs().size() == 1 ? "run " + side.runs().getFirst() : side.runs().size() + " runs";
    String arm = side.name().equals(name) ? "" : " (arm " + side.name() + ")";
    text.define(
        Tone.PLAIN, name, "candidate".length(), Phrases.joined(", ", runs + arm, side.builds()));
  }

  private void addRows() {
    List<Effect> ordered = EffectCells.ordered(comparison.effects());
    if (ordered.isEmpty()) {
      text.paragraph("No benchmark can run with both the base and the candidate build.");
      return;
    }
    Columns<Effect> whole = EffectCells.columns(ordered, false);
    text.fitted(room -> new Document().table(EffectCells.columns(ordered, !room.fits(whole))));
    List<Effect> noted =
        ordered.stream()
            .filter(e -> e.primary() && e.note() != null && e.failure() == null)
            .toList();
    Groups.by(noted, Effect::note, EffectCells::title)
        .forEach((note, points) -> text.paragraph(counted(points, ", ") + ": " + note));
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
    return "control, the base against itself: " + String.join(", ", parts);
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
