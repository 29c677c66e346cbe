package org.ackmark.results.show.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Design;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.EffectCells;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.compare.Side;
import org.ackmark.results.judge.tradeoff.RowNames;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Tone;
import org.ackmark.results.text.Wrapping;

/**
 * Describes a performance comparison, with each metric's change and confidence interval. Only the
 * primary metric of each benchmark gets a verdict.
 */
public final class ComparisonTable {
  private static final int MAX_NAMED = 5;

  /** With more rows than this, the table and its notes would not fit one screen. */
  private static final int MAX_ROWS = 8;

  private final Comparison comparison;
  private final List<Effect> ordered;
  private final List<Effect> judged;
  private final RowNames names;
  private final boolean brief;
  private final Document text = new Document(2);

  private ComparisonTable(Comparison comparison, boolean all) {
    this.comparison = comparison;
    this.ordered = EffectRows.ordered(comparison.effects());
    this.judged = ordered.stream().filter(Effect::primary).toList();
    this.names = comparison.names();
    this.brief = !all && judged.size() > (ordered.size() > MAX_ROWS ? 1 : 2);
  }

  /** Returns all rows and notes, or else a summary of one screen, the largest changes first. */
  public static Document document(Comparison comparison, boolean all) {
    return new ComparisonTable(comparison, all).all();
  }

  private Document all() {
    addHead();
    text.space();
    if (comparison.outcome() == Outcome.BROKEN) { // nobody should read the speed of such a log
      String[] parts =
          comparison.guarantee().sentence().split("; (?=" + Comparison.TO_ACCEPT + ")", 2);
      Stream.of(parts).skip(1).forEach(this::addNote);
      return text.strong(Terms.FAILED + ": the guarantee is BROKEN: " + parts[0]);
    }
    addRows();
    text.space();
    Groups.by(comparison.dropped(), d -> d.reason(), d -> "block " + (d.block() + 1))
        .forEach((reason, blocks) ->
            text.warning("excluded for all arms: " + counted(blocks, ", ") + ": " + reason));
    if (!brief && judged.stream().anyMatch(e -> e.detectablePercent() != null)) {
      text.faint(detectable());
    }
    if (!comparison.controls().isEmpty()) {
      text.faint(control());
    }
    // Notes that begin with the same four words say one thing of many benchmarks.
    Groups.by(comparison.notes(), it -> brief ? Stream.of(it.split(" ")).limit(4).toList() : it)
        .forEach((_, alike) -> addNote(counted(alike, "; ")));
    if (comparison.guarantee() != null) {
      text.paragraph(comparison.guarantee().about("guarantee"));
    }
    conclusions().forEach(text::strong);
    return text;
  }

  /** A command at the end of a note gets its own line, because wrapping would break it. */
  private void addNote(String note) {
    int colon = note.indexOf(": ackmark ");
    if (colon < 0) {
      text.paragraph("note: " + note);
    } else {
      text.paragraph("note: " + note.substring(0, colon + 1));
      text.line(" " + Wrapping.oneLine(note.substring(colon + 1)));
    }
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
    if (ordered.isEmpty()) {
      text.paragraph("No benchmark can run with both the base and the candidate build.");
      return;
    }
    List<Effect> rows = brief ? judged.stream().limit(MAX_NAMED).toList() : ordered;
    Columns<Effect> whole = EffectRows.columns(rows, names, false);
    List<Effect> folded = brief ? rows.stream().limit(3).toList() : rows; // of 2 or 3 lines each
    text.fitted(it ->
        new Document().table(it.fits(whole) ? whole : EffectRows.columns(folded, names, true)));
    if (brief) {
      List<String> counts = new ArrayList<>();
      Groups.by(judged, Effect::outcome).forEach((it, all) -> counts.add(all.size() + " " + it));
      text.faint(String.join(", ", counts).toLowerCase(Locale.ROOT) + "; --verbose shows all");
    }
    List<Effect> noted =
        judged.stream().filter(e -> e.note() != null && e.failure() == null).toList();
    Groups.by(noted, Effect::note, this::title).entrySet().stream()
        .limit(brief && judged.size() > 2 ? 1 : noted.size())
        .forEach(it -> text.paragraph(counted(it.getValue(), ", ") + ": " + it.getKey()));
  }

  private String title(Effect effect) {
    return names.withLoad(effect.point());
  }

  private String counted(List<String> parts, String separator) {
    return Phrases.first(brief && judged.size() > 2 ? 1 : MAX_NAMED, separator, parts);
  }

  private String detectable() {
    boolean againstBaseline = comparison.design() == Design.SESSIONS;
    List<String> parts =
        judged.stream()
            .filter(e -> e.detectablePercent() != null)
            .sorted(Comparator.comparing(Effect::detectablePercent).reversed())
            .map(e ->
                title(e)
                    + " "
                    + (againstBaseline
                        ? EffectCells.limit(e, e.detectablePercent())
                        : Quantities.percent(e.detectablePercent())))
            .toList();
    if (againstBaseline) {
      return "the smallest slowdown that this noise shows: " + String.join(", ", parts);
    }
    return String.format(
        Locale.ROOT,
        "with this noise, %.0f of 100 comparisons would detect a change of: %s",
        100 * comparison.rules().power(),
        String.join(", ", parts));
  }

  private String control() {
    List<String> parts =
        comparison.controls().stream()
            .map(e -> "%s %s".formatted(title(e), EffectCells.effect(e)))
            .limit(MAX_NAMED)
            .toList();
    return "control, the base against itself: " + String.join(", ", parts);
  }

  /** Returns the verdict last, after a regression or a doubt that a failed benchmark outranks. */
  private List<String> conclusions() {
    String failed = listed(e -> e.failure() != null, e -> title(e) + ", " + e.note());
    if (failed.isEmpty()) {
      return List.of(conclusion());
    }
    ChangeKind rest = comparison.verdict();
    boolean more =
        rest == null
            || ((rest == ChangeKind.REGRESSED || rest == ChangeKind.INCONCLUSIVE)
                && !named(rest).isEmpty());
    String verdict = Terms.FAILED + ": " + failed;
    return more ? List.of(conclusion(), verdict) : List.of(verdict);
  }

  private String conclusion() {
    if (comparison.noVerdict() != null) {
      String word = comparison.design() == Design.ENVIRONMENTS ? "Note" : Terms.INCONCLUSIVE;
      return word + ": " + comparison.noVerdict();
    }
    return switch (comparison.verdict()) {
      case REGRESSED -> Terms.FAILED + ": a regression in " + named(ChangeKind.REGRESSED);
      case IMPROVED -> Terms.PASSED + ": an improvement in " + named(ChangeKind.IMPROVED);
      case SAME -> Terms.PASSED + ": no primary metric is worse by more than its margin";
      case INCONCLUSIVE -> {
        String named = named(ChangeKind.INCONCLUSIVE);
        yield Terms.INCONCLUSIVE + ": " + (named.isEmpty() ? "see the notes" : named);
      }
    };
  }

  private String named(ChangeKind verdict) {
    return listed(e -> e.verdict() == verdict && e.failure() == null, this::sentence);
  }

  private String listed(Predicate<Effect> which, Function<Effect, String> sentence) {
    return counted(judged.stream().filter(which).map(sentence).toList(), "; ");
  }

  private String sentence(Effect effect) {
    if (effect.effectPercent() == null) {
      return title(effect) + " has no value to compare";
    }
    String head =
        "%s %s %s, %s"
            .formatted(
                title(effect),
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
