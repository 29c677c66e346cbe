package org.ackmark.results.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.verdict.Verdict;

/**
 * The write-ahead logs that are recommended for one durability guarantee, based on a benchmark run.
 * Immutable.
 *
 * @param need the situation in which that guarantee is sufficient, such as "If only the process can
 *     crash"
 * @param picks the logs, highest load first; empty if there is no reliable result
 * @param remark a sentence that states the logs' measured data loss, or why no log is recommended
 * @param verdict whether the evidence supports the picks; null if there was nothing to judge
 * @param price the first pick's rate, relative to another row if possible; null if the answer is
 *     about no row
 */
public record Answer(String need, List<Pick> picks, String remark, Verdict verdict, String price) {
  /** The recommended log for one load, and the logs whose rates are not told apart from its own. */
  public record Pick(String variant, String performance, List<String> notToldApart) {
    Pick(String variant, String performance) {
      this(variant, performance, List.of());
    }
  }

  public Answer {
    picks = List.copyOf(picks);
  }

  /** Creates an answer that recommends nothing. */
  Answer(String need, String remark) {
    this(need, List.of(), remark, null, null);
  }

  Answer priced(String words) {
    return picks.isEmpty() ? this : new Answer(need, picks, remark, verdict, words);
  }

  /** Returns the choice with its price, in one sentence. */
  public String line() {
    return price == null
        ? String.join(" ", lines())
        : "%s, %s %s: %s.".formatted(need, verb(), picks.getFirst().variant, price);
  }

  /** Returns whether evidence for the picks is missing. */
  public boolean notJudged() {
    return verdict instanceof Verdict.NotJudged;
  }

  /** Returns what the reader should do with the picks. */
  public String verb() {
    return verdict instanceof Verdict.Passed ? "take" : "consider";
  }

  /** Returns a sentence on why the picks are uncertain or withheld; empty if they are neither. */
  Optional<String> doubt() {
    return Optional.ofNullable(verdict)
        .filter(it -> !it.passed())
        .map(it -> (notJudged() ? "Not judged: " : "") + it.sentence() + ".");
  }

  /** Returns one sentence with a line for each log, followed by the note on losses. */
  List<String> lines() {
    if (picks.isEmpty()) {
      return List.of(need + ": " + remark);
    }
    List<String> lines = new ArrayList<>(List.of(need + ", " + verb()));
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
