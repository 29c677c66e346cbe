package org.ackmark.results.answer;

import java.util.ArrayList;
import java.util.List;

/**
 * The write-ahead logs that are recommended for one durability guarantee, based on a benchmark run.
 * Immutable.
 *
 * @param need the situation in which that guarantee is sufficient, such as "If the power never
 *     fails"
 * @param picks the logs, highest load first; empty if there is no reliable result
 * @param remark a sentence that states the logs' measured data loss, or why no log is recommended
 */
public record Answer(String need, List<Pick> picks, String remark) {
  /** The recommended log for one load. */
  public record Pick(String variant, String performance) {}

  public Answer {
    picks = List.copyOf(picks);
  }

  /** Returns one sentence with a line for each log, followed by the note on losses. */
  List<String> lines() {
    if (picks.isEmpty()) {
      return List.of(need + ": " + remark);
    }
    List<String> lines = new ArrayList<>(List.of(need + ", take"));
    for (Pick pick : picks) {
      String end = lines.size() < picks.size() ? ";" : ".";
      lines.add(pick.variant + ": " + pick.performance + end);
    }
    if (!remark.isEmpty()) {
      lines.add(remark);
    }
    return lines;
  }
}
