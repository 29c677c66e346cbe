package org.ackmark.results.show.gate;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.EffectCells;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.compare.Side;
import org.ackmark.results.judge.gate.EvaluatedEffect;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.judge.verdict.StoredVerdict;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Markdown;

/**
 * Writes a regression check as a GitHub Actions step summary in Markdown: the verdict, a table of
 * the worst benchmarks, and a collapsed table of the rest. GitHub drops an oversized summary
 * entirely, so this class truncates the summary to fit.
 */
public final class StepSummary {
  /** The size limit of one step's summary; GitHub allows 1,024 KiB. */
  public static final int MAX_BYTES = 1_000_000;

  /** GitHub allows 65,536 characters in a comment. */
  public static final int MAX_COMMENT_BYTES = 60_000;

  private static final int MAX_ROWS_SHOWN = 20;
  private static final int MAX_NOTES = 20;
  private static final String FOLDED_END = "\n</details>\n";
  private static final String CUT = "\nTruncated to fit the size limit of a step summary.\n";

  private StepSummary() {}

  /**
   * Returns the summary in at most {@code maxBytes} of UTF-8; empty if not even the verdict fits.
   */
  public static String render(GateResult result, int maxBytes) {
    List<String> parts = parts(result);
    String whole = String.join("", parts);
    if (bytes(whole) <= maxBytes) {
      return whole;
    }
    StringBuilder text = new StringBuilder();
    int left = maxBytes - bytes(FOLDED_END + CUT);
    for (String part : parts) {
      left -= bytes(part);
      if (left < 0) {
        break;
      }
      text.append(part);
    }
    boolean folded = text.indexOf("<details>") >= 0 && text.indexOf(FOLDED_END) < 0;
    return text.isEmpty() ? "" : text + (folded ? FOLDED_END : "") + CUT;
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static List<String> parts(GateResult result) {
    List<String> parts = new ArrayList<>();
    parts.add(head(result));
    List<EvaluatedEffect> judged = result.worstFirst();
    parts.addAll(table(judged.stream().limit(MAX_ROWS_SHOWN).toList()));
    if (judged.size() > MAX_ROWS_SHOWN) {
      parts.add("\n<details><summary>" + (judged.size() - MAX_ROWS_SHOWN) + " more</summary>\n");
      parts.addAll(table(judged.subList(MAX_ROWS_SHOWN, judged.size())));
      parts.add(FOLDED_END);
    }
    if (result.outcome() != Outcome.BROKEN) {
      parts.addAll(notes(result.comparisons()));
    }
    return parts;
  }

  private static String head(GateResult result) {
    StringBuilder head = new StringBuilder();
    head.append("## Ackmark: ").append(result.outcome()).append("\n\n");
    head.append(markdown(result.sentence())).append("\n\n");
    if (result.guarantee() != null && result.guarantee().passed()) {
      String kept = StoredVerdict.of(result.guarantee()).about("guarantee");
      head.append("- ").append(Markdown.escaped(kept)).append('\n');
    }
    for (Comparison comparison : result.comparisons()) {
      head.append("- ").append(Markdown.escaped(sides(comparison))).append('\n');
    }
    return head.toString();
  }

  private static String sides(Comparison comparison) {
    return String.format(
        Locale.ROOT,
        "profile %s, %s, n=%d: %s against %s",
        comparison.profileName(),
        comparison.design().name().toLowerCase(Locale.ROOT).replace('_', ' '),
        comparison.blocks(),
        named(comparison.candidate()),
        named(comparison.base()));
  }

  private static String named(Side side) {
    return side.commits().isEmpty() ? side.name() : side.name() + " (" + side.builds() + ")";
  }

  /** Returns the lines of a table, so that it can be cut after any row. */
  private static List<String> table(List<EvaluatedEffect> rows) {
    Columns<EvaluatedEffect> table =
        Columns.of(rows)
            .text("Verdict", it -> EffectRows.verdict(it.outcome(), it.effect()))
            .text("Point", EvaluatedEffect::title)
            .text("Metric", it -> it.effect().metric())
            .number("Base", it -> EffectCells.value(it.effect(), it.effect().base()))
            .number("Candidate", it -> EffectCells.value(it.effect(), it.effect().candidate()))
            .number("Change", it -> EffectCells.effect(it.effect()))
            .text("Interval", it -> EffectCells.interval(it.effect()))
            .number("Limit", it -> Margin.range(it.limitPercent()))
            .text("Remark", EvaluatedEffect::remark);
    return rows.isEmpty()
        ? List.of()
        : ("\n" + Markdown.table(table)).lines().map(it -> it + "\n").toList();
  }

  private static List<String> notes(List<Comparison> comparisons) {
    List<String> notes = new ArrayList<>();
    for (Comparison comparison : comparisons) {
      notes.addAll(comparison.notes());
      comparison
          .dropped()
          .forEach(d -> notes.add("block " + (d.block() + 1) + " is excluded: " + d.reason()));
      comparison.environment().forEach(difference -> notes.add("differs: " + difference));
    }
    List<String> lines = new ArrayList<>();
    lines.add("\n");
    notes.stream()
        .distinct()
        .limit(MAX_NOTES)
        .forEach(note -> lines.add("- " + markdown(note) + "\n"));
    return notes.isEmpty() ? List.of() : lines;
  }

  /** A command must stay as it is typed, also for those who read the file itself. */
  private static String markdown(String note) {
    int start = note.indexOf(Comparison.TO_ACCEPT);
    int colon = start < 0 ? -1 : note.indexOf(": ", start);
    return colon >= 0 && note.substring(colon + 2).matches("[^`\\p{Cntrl}]+")
        ? Markdown.escaped(note.substring(0, colon)) + ": `" + note.substring(colon + 2) + "`"
        : Markdown.escaped(note);
  }
}
