package org.ackmark.results.report.svg;

import java.util.List;
import java.util.function.BiFunction;

/**
 * A heat map: a grid of values in which larger values have a more intense colour. Immutable.
 *
 * @param down the label of the rows; may be empty
 * @param across the label of the columns; may be empty
 * @param tile returns the tile at a row and column; null if there is none
 */
public record Tiles(
    String title,
    String down,
    String across,
    List<String> rows,
    List<String> columns,
    BiFunction<Integer, Integer, Tile> tile) {
  private static final int TONES = 5;
  private static final int FAR_TONE = 3;
  private static final double HEAD = 64;
  private static final double FOOT = 26;
  private static final double LEFT = 64;
  private static final double LANE = 34;
  private static final double SEAM = 2;

  /** A value with its text and its tooltip. */
  public record Tile(double value, String text, String tooltip) {}

  public double height() {
    return HEAD + rows.size() * LANE + FOOT;
  }

  public void draw(Canvas canvas, Frame place, LogScale scale) {
    double left = place.left() + LEFT;
    double top = place.top() + HEAD;
    double width = (place.width() - LEFT) / columns.size();
    canvas.title(place, title);
    canvas.text("quiet", place.left(), top - 8, down);
    canvas.text("quiet", left, place.top() + 34, across);
    for (int column = 0; column < columns.size(); column++) {
      canvas.textAround("tick", left + (column + 0.5) * width, top - 8, columns.get(column));
    }
    for (int row = 0; row < rows.size(); row++) {
      double y = top + row * LANE;
      canvas.text("tick", place.left(), y + LANE / 2 + 4, rows.get(row));
      for (int column = 0; column < columns.size(); column++) {
        Tile found = tile.apply(row, column);
        if (found != null) {
          int tone = Math.clamp((int) (scale.place(found.value) * TONES), 0, TONES - 1);
          double x = left + column * width;
          canvas
              .box("h" + (tone + 1), x, y, width - SEAM, LANE - SEAM)
              .with("rx", 4)
              .tooltip(found.tooltip);
          String cssClass = tone >= FAR_TONE ? "onheat far" : "onheat";
          canvas.textAround(cssClass, x + width / 2, y + LANE / 2 + 4, found.text);
        }
      }
    }
  }
}
