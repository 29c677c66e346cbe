package org.ackmark.quorum.amnesia;

import java.util.List;
import java.util.Locale;

/** Formats the results of {@link BlackoutTable} for a terminal. */
public final class BlackoutText {
  private BlackoutText() {}

  /**
   * Returns one table for each N, with a row for each W and a column for each number of synced
   * copies.
   */
  public static String render(List<BlackoutCell> cells) {
    return String.format(
        Locale.ROOT,
        """

        A write is acknowledged by W of N replicas, D of which have synced it. Then all replicas
        lose power. The tables show the smallest R for which every read returns the write (-: none):
        %s
        The rules D >= 1 and D + R > N held for %,d of %,d combinations of N, R, W and D;
        %,d of them can lose a write.
        """,
        MinReads.render("D", cells.stream().map(BlackoutText::result).toList()),
        cells.stream().filter(BlackoutCell::asPredicted).count(),
        cells.size(),
        cells.stream().filter(cell -> !cell.foundSafe()).count());
  }

  private static MinReads.Result result(BlackoutCell cell) {
    return new MinReads.Result(
        cell.n(), cell.w(), cell.synced(), cell.r(), cell.foundSafe(), cell.asPredicted());
  }
}
