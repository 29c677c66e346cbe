package org.ackmark.results.answer;

import java.util.ArrayList;
import java.util.List;

/**
 * The logs that a benchmark run recommends for one durability guarantee. Immutable.
 *
 * @param need when that guarantee is enough, as the start of a sentence
 * @param picks the logs, highest load first; empty if there is no reliable result
 * @param remark a sentence on their known losses, or on why there is no pick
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
