package org.ackmark.results.show.gate;

import java.util.List;
import java.util.Locale;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.gate.GateResult;

/**
 * Writes GitHub Actions annotations for a regression check. One annotation states the verdict. Up
 * to five more name the worst benchmarks that failed or regressed, and up to five name the worst
 * inconclusive benchmarks. The numbers are limited because GitHub shows only ten annotations of
 * each severity per step.
 */
public final class Annotations {
  private static final int MAX_PER_KIND = 5;

  private Annotations() {}

  /** Returns the commands, one per line. A step may write them to either output stream. */
  public static String render(GateResult result) {
    StringBuilder lines = new StringBuilder();
    String name = result.outcome().toString().toLowerCase(Locale.ROOT);
    lines.append(
        command(kind(result.outcome()), "Ackmark: " + name, result.sentenceWithEvidence()));
    for (String kind : List.of("error", "warning")) {
      result.worstFirst().stream()
          .filter(judged -> kind(judged.outcome()).equals(kind))
          .limit(MAX_PER_KIND)
          .forEach(judged -> lines.append(command(kind, judged.title(), judged.sentence())));
    }
    return lines.toString();
  }

  private static String kind(Outcome outcome) {
    return switch (outcome) {
      case BROKEN, FAILED, REGRESSED -> "error";
      case INCONCLUSIVE -> "warning";
      case IMPROVED, SAME -> "notice";
    };
  }

  private static String command(String kind, String title, String message) {
    return "::" + kind + " title=" + property(title) + "::" + data(message) + "\n";
  }

  /** Escapes like {@code escapeData} of actions/toolkit. */
  static String data(String text) {
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
  }

  /** Escapes like {@code escapeProperty} of actions/toolkit. */
  static String property(String text) {
    return data(text).replace(":", "%3A").replace(",", "%2C");
  }
}
