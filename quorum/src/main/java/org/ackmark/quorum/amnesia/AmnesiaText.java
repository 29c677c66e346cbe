package org.ackmark.quorum.amnesia;

import java.util.List;
import java.util.Locale;
import org.ackmark.quorum.Quorum;
import org.ackmark.wal.Level;

/** Formats the results of {@link AmnesiaTable} for a terminal. */
public final class AmnesiaText {
  private AmnesiaText() {}

  /** Returns one table for each N, with a row for each W and a column for each k. */
  public static String render(Level level, List<AmnesiaCell> cells) {
    return String.format(
        Locale.ROOT,
        """

        A write is acknowledged at %s by W of N replicas. Then k of them crash and lose their unsynced
        data. The tables show the smallest R for which every read returns the write (-: none):
        %s
        The rule %s held for %,d of %,d combinations of N, R, W and k;
        %,d of them can lose a write. Restart scenarios tested: %,d
        """,
        level,
        MinReads.render("k", cells.stream().map(AmnesiaText::result).toList()),
        level == Level.SYNCED ? "R + W > N" : "R + W - k > N",
        cells.stream().filter(AmnesiaCell::asPredicted).count(),
        cells.size(),
        cells.stream().filter(cell -> !cell.foundSafe()).count(),
        cells.stream().mapToLong(AmnesiaCell::tried).sum());
  }

  private static MinReads.Result result(AmnesiaCell cell) {
    Quorum q = cell.quorum();
    return new MinReads.Result(
        q.n(), q.w(), cell.forgetful(), q.r(), cell.foundSafe(), cell.asPredicted());
  }
}
