package org.ackmark.bench.floor;

import java.util.List;
import java.util.Locale;
import org.ackmark.results.Quantities;
import org.ackmark.results.Quartiles;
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

  /** Returns whether all differences are within {@link #AGREEMENT_PERCENT}; false without any. */
  boolean agrees() {
    return !comparisons.isEmpty()
        && comparisons.stream().allMatch(c -> c.agrees(AGREEMENT_PERCENT));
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
        + String.format(Locale.ROOT, outcome(), AGREEMENT_PERCENT);
  }

  private static String quartiles(Quartiles percent) {
    return Quantities.change(percent.lower()) + " to " + Quantities.change(percent.upper());
  }

  private String outcome() {
    if (agrees()) {
      return "verified: the probe and fio agree within %.0f %%%n";
    }
    return comparisons.stream().anyMatch(c -> c.differs(AGREEMENT_PERCENT))
        ? "NOT verified: the probe and fio differ by more than %.0f %%%n"
        : "inconclusive: the disk's speed changed by more than %.0f %%; retry when it is idle%n";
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
