package org.ackmark.bench.floor;

import java.util.List;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.TableStyle;

/**
 * The result of comparing the write throughput measured by Ackmark's disk probe and by fio.
 *
 * @param unavailable the reason why fio could not be run; null if fio ran
 */
record FioReport(String unavailable, List<FioComparison> comparisons) {
  static final double AGREEMENT_PERCENT = 10;

  FioReport {
    comparisons = List.copyOf(comparisons);
  }

  private enum Needed implements Evidence {
    COMPARISON,
    AGREEMENT
  }

  /** Returns whether the probe and fio agree within {@link #AGREEMENT_PERCENT}. */
  Verdict judged() {
    String limit = Math.round(AGREEMENT_PERCENT) + " %";
    if (comparisons.stream().anyMatch(c -> c.differs(AGREEMENT_PERCENT))) {
      return new Verdict.Failed("the probe and fio differ by more than " + limit);
    }
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case COMPARISON ->
                  Gap.unless(
                      !comparisons.isEmpty(),
                      "nothing was compared",
                      "choose a method that fio supports");
              case AGREEMENT ->
                  Gap.unless(
                      comparisons.stream().allMatch(c -> c.agrees(AGREEMENT_PERCENT)),
                      "the disk's speed changed by more than " + limit,
                      "retry when it is idle");
            },
        "the probe and fio agree within " + limit);
  }

  String text() {
    if (unavailable != null) {
      return "not verified: " + unavailable + System.lineSeparator();
    }
    return Columns.of(comparisons)
            .text("method", FioComparison::method)
            .number("size", c -> Quantities.size(c.sizeBytes()))
            .number("probe/s", c -> Quantities.rate(c.probeOpsPerSecond()))
            .number("fio/s", c -> Quantities.rate(c.fioOpsPerSecond()))
            .number("difference", c -> Quantities.change(c.differencePercent().median()))
            .text("quartiles", c -> quartiles(c.differencePercent()))
            .render(TableStyle.plain())
        + outcome()
        + System.lineSeparator();
  }

  private static String quartiles(Quartiles percent) {
    return Quantities.change(percent.lower()) + " to " + Quantities.change(percent.upper());
  }

  private String outcome() {
    return switch (judged()) {
      case Verdict.Passed passed -> "verified: " + passed.sentence();
      case Verdict.Failed failed -> "NOT verified: " + failed.sentence();
      case Verdict.NotJudged open -> "inconclusive: " + open.sentence();
    };
  }

  /**
   * The results of the probe and of fio for the same job.
   *
   * @param fioOpsPerSecond median of fio's slices, which alternated with the probe's
   * @param differencePercent the probe's throughput relative to fio's, over all pairs of slices
   */
  record FioComparison(
      String method,
      int sizeBytes,
      double probeOpsPerSecond,
      double fioOpsPerSecond,
      Quartiles differencePercent) {

    boolean agrees(double percent) {
      return Math.abs(differencePercent.median()) <= percent;
    }

    /** Returns whether the middle half of the differences exceeds {@code percent} on one side. */
    boolean differs(double percent) {
      return differencePercent.lower() > percent || differencePercent.upper() < -percent;
    }
  }
}
