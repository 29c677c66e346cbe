package org.ackmark.results.show.crash;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.crash.Cause;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.Diagnosis;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.judge.crash.GuaranteeViolation;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.model.Mark;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Tone;

/** Describes crash test failures, with the data lost, the cause and the replay command. */
public final class FailureText {
  private static final int INDENT = 2;
  private static final int HEADING_WIDTH = 8;

  private FailureText() {}

  /** Returns all violated guarantees and warnings, with an empty line after each. */
  static Document document(CrashResult result) {
    Document text = new Document(INDENT);
    for (GuaranteeViolation broken : GuaranteeViolation.of(result)) {
      String title = broken.title() + (broken.repeated() ? "; the cause is the same" : "");
      text.warning(broken.isKnown() ? LossLabels.FLAWED + ": " + title : Mark.BROKEN.note(title));
      if (broken.state().isPresent()) {
        FailingState state = broken.state().get();
        boolean said = state.diagnosis() == null && title.endsWith(state.found());
        if (!broken.repeated() && !said) {
          text.add(listed(facts(state)));
        }
        text.line("  " + state.replay());
      }
      text.space();
    }
    if (result.failures().stream().anyMatch(it -> it.group() != null && it.fails())) {
      text.paragraph("To accept a group, write its name into a file for --known-flaws.").space();
    }
    result.warnings().forEach(warning -> text.warning("Warning: " + warning).space());
    return text;
  }

  /** Returns only why a state violated its guarantee, indented. */
  public static List<String> causes(Diagnosis why, TableStyle style) {
    return listed(facts(why)).lines(style);
  }

  /** Returns sentences beside their headings. */
  public static Document listed(Map<String, List<String>> facts) {
    Document text = new Document();
    facts.forEach((heading, sentences) -> {
      for (int i = 0; i < sentences.size(); i++) {
        text.define(Tone.PLAIN, i == 0 ? heading : "", HEADING_WIDTH, sentences.get(i));
      }
    });
    return text;
  }

  /** Returns what is known about a state, as sentences under their headings, in reading order. */
  public static Map<String, List<String>> facts(FailingState state) {
    Map<String, List<String>> facts = new LinkedHashMap<>();
    if (state.group() != null) {
      facts.put("Group", List.of(state.group().name()));
    }
    facts.put("Found", List.of(state.found()));
    facts.putAll(facts(state.diagnosis()));
    return facts;
  }

  private static Map<String, List<String>> facts(Diagnosis why) {
    Map<String, List<String>> facts = new LinkedHashMap<>();
    if (why != null) {
      facts.put(
          "Cause",
          why.proved().isEmpty() && why.unexplained() != null
              ? List.of("not identified: " + why.unexplained())
              : sentences(why.proved()));
      facts.put("Dropped", why.droppedByFile());
      facts.put("Unproved", sentences(why.suspected()));
    }
    facts.values().removeIf(List::isEmpty);
    return facts;
  }

  private static List<String> sentences(List<Cause> causes) {
    return causes.stream().map(Cause::sentence).toList();
  }
}
