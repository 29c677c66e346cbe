package org.ackmark.results.judge.answer;

import java.util.List;
import org.ackmark.results.judge.answer.RangeJudge.Promise;
import org.ackmark.results.judge.answer.RangeJudge.Range;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;

/** Says which of several curves is best in which range of rates, as {@link RangeJudge} decides. */
final class BestRanges {
  private static final int MAX_NAMED = 3;

  private final List<LoadCurve> rows;
  private final RangeJudge judge;

  /** Takes two or more rows that sustain a rate. */
  BestRanges(List<LoadCurve> rows) {
    this.rows = rows;
    this.judge = new RangeJudge(rows);
  }

  /**
   * Returns a sentence on the rows with the strongest guarantee, and one on all if others exist.
   */
  String sentences() {
    List<LoadCurve> safest = judge.safest();
    if (safest.equals(rows)) {
      return words(rows, true) + ".";
    }
    String weaker =
        judge.weakerPays()
            ? "If a weaker guarantee is enough, " + words(rows, safest.size() == 1) + "."
            : "A weaker guarantee than that of %s is not clearly faster."
                .formatted(names(judge.ranges(safest).getLast()));
    return safest.size() == 1
        ? weaker
        : "Of those that promise to survive %s, %s. %s"
            .formatted(survived(judge.strongest()), words(safest, true), weaker);
  }

  private String words(List<LoadCurve> rivals, boolean explained) {
    List<Range> ranges = judge.ranges(rivals);
    Range first = ranges.getFirst();
    if (first.rows().equals(rivals) && ranges.size() == 1) {
      return "none of " + names(first) + " has a clearly lower p99, or sustains much more";
    }
    String best = names(first) + (first.rows().size() == 1 ? " is best" : " are best");
    if (ranges.size() == 1) {
      return best
          + end(first)
          + (explained ? ": no other has a clearly lower p99, or sustains much more" : "");
    }
    StringBuilder text = new StringBuilder(best + upTo(first));
    ranges
        .subList(1, ranges.size() - 1)
        .forEach(it -> text.append(", then " + names(it) + upTo(it)));
    return text + ", and " + names(ranges.getLast()) + " from there" + end(ranges.getLast());
  }

  private static String upTo(Range range) {
    return " up to " + Quantities.number(range.toPerSecond()) + "/s";
  }

  /** The last range ends where its rows do, although another may sustain a little more. */
  private static String end(Range last) {
    return last.rows().size() == 1 ? " up to its highest rate" : " up to their highest rates";
  }

  private static String names(Range range) {
    List<String> names = range.rows().stream().map(LoadCurve::name).toList();
    return names.size() > MAX_NAMED
        ? Phrases.first(MAX_NAMED, ", ", names)
        : Phrases.listed("and", names);
  }

  private static String survived(Promise promise) {
    int machines = promise.machines();
    return promise.guarantee().label()
        + (machines == 0 ? "" : " and the failure of " + Quantities.count(machines, "machine"));
  }
}
