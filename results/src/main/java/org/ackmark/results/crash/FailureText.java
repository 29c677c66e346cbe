package org.ackmark.results.crash;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;

/**
 * Renders crash test failures for a terminal, with the data lost, the cause and the replay command.
 */
public final class FailureText {
  private static final int INDENT = 2;
  private static final int HEADING_WIDTH = 8;

  private FailureText() {}

  /** Returns the lines of all violated guarantees and warnings, with an empty line after each. */
  static List<String> lines(CrashResult result, TableStyle style) {
    List<String> lines = new ArrayList<>();
    for (GuaranteeViolation broken : GuaranteeViolation.of(result)) {
      String title = "x " + broken.title() + (broken.repeated() ? "; the cause is the same" : "");
      style.wrapped(title, INDENT).forEach(line -> lines.add(style.warning(line)));
      broken
          .state()
          .ifPresent(state -> {
            boolean said = state.diagnosis() == null && title.endsWith(state.found());
            if (!broken.repeated() && !said) {
              lines.addAll(lines(state, style));
            }
            lines.add(" ".repeat(INDENT) + style.printable(state.replay()));
          });
      lines.add("");
    }
    for (String warning : result.warnings()) {
      style
          .wrapped("! " + style.printable(warning), INDENT)
          .forEach(line -> lines.add(style.warning(line)));
      lines.add("");
    }
    return lines;
  }

  /** Returns what a state lost and why, indented. */
  private static List<String> lines(FailingState state, TableStyle style) {
    return lines(GuaranteeViolation.facts(state), style);
  }

  /** Returns only why a state violated its guarantee, indented. */
  public static List<String> causes(FailingState state, TableStyle style) {
    Map<String, List<String>> facts = GuaranteeViolation.facts(state);
    facts.remove("Found");
    return lines(facts, style);
  }

  private static List<String> lines(Map<String, List<String>> facts, TableStyle style) {
    List<String> lines = new ArrayList<>();
    facts.forEach((heading, sentences) -> {
      for (int i = 0; i < sentences.size(); i++) {
        String sentence = style.printable(sentences.get(i));
        lines.addAll(
            Wrapping.definition(i == 0 ? heading : "", HEADING_WIDTH, sentence, style.width()));
      }
    });
    return lines;
  }
}
