package org.ackmark.results.show.report.plot;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ackmark.results.show.report.svg.SvgPath;

/** Counts in rectangles, as the ground of a line plot. A more intense colour is a higher count. */
public record HeatMap(List<Cell> cells) {
  private static final int TONES = 5;

  /** The count of the values between two x and two y. */
  public record Cell(double from, double to, double low, double high, long count) {}

  /** Draws all cells of one tone as one path, which keeps files small. */
  void draw(Area area) {
    long maxCount = cells.stream().mapToLong(Cell::count).max().orElse(1);
    SortedMap<Integer, SvgPath> tones = new TreeMap<>();
    for (Cell cell : cells) {
      double left = area.x(cell.from);
      double top = area.y(cell.high);
      tones
          .computeIfAbsent(tone(cell.count, maxCount), _ -> new SvgPath())
          .box(left, top, area.x(cell.to) - left, area.y(cell.low) - top);
    }
    tones.forEach((tone, path) -> area.canvas().path("h" + tone, path));
  }

  /** Returns the tone on a logarithmic scale, so that the few values of the tail stay visible. */
  private static int tone(long count, long maxCount) {
    double share = Math.log1p((double) count) / Math.log1p((double) maxCount);
    return Math.clamp((int) (share * TONES) + 1, 1, TONES);
  }
}
