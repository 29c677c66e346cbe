package org.ackmark.results.answer;

import java.util.ArrayList;
import java.util.List;

/**
 * Which logs to take for one promise. Immutable.
 *
 * @param need when that promise is enough, as the beginning of a sentence
 * @param picks the logs, that of the greatest load first; empty if no figure can be trusted
 * @param remark what is known of their losses, or why there is no pick; a sentence
 */
public record Answer(String need, List<Pick> picks, String remark) {
  /** The log to take under one load. */
  public record Pick(String variant, String figures) {}

  public Answer {
    picks = List.copyOf(picks);
  }

  /** All of it as one sentence, a line for each log, and then what is known of losses. */
  List<String> lines() {
    if (picks.isEmpty()) {
      return List.of(need + ": " + remark);
    }
    List<String> lines = new ArrayList<>(List.of(need + ", take"));
    for (Pick pick : picks) {
      String end = lines.size() < picks.size() ? ";" : ".";
      lines.add(pick.variant + ": " + pick.figures + end);
    }
    if (!remark.isEmpty()) {
      lines.add(remark);
    }
    return lines;
  }
}
