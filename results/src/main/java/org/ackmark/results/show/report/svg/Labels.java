package org.ackmark.results.show.report.svg;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Positions chart labels so that they do not overlap, and truncates text to fit. */
public final class Labels {
  /**
   * The character width of a 12-pixel system font. No font is measured, so output is reproducible.
   */
  private static final double CHARACTER = 6.9;

  /** Bold text is this many times as wide. */
  public static final double BOLD = 1.12;

  private Labels() {}

  /** Returns a generous estimate of a text's width. */
  public static double width(String text) {
    return text.codePointCount(0, text.length()) * CHARACTER;
  }

  public static double widest(Stream<String> texts) {
    return texts.mapToDouble(Labels::width).max().orElse(0);
  }

  /** Returns the text, truncated with an ellipsis if it exceeds the width. */
  public static String fitted(String text, double width) {
    int maxLength = Math.max(2, (int) (width / CHARACTER));
    int length = text.codePointCount(0, text.length());
    return length <= maxLength
        ? text
        : text.substring(0, text.offsetByCodePoints(0, maxLength - 1)).stripTrailing() + "…";
  }

  /**
   * Returns positions close to the requested positions and in the same order, at least {@code gap}
   * apart and between {@code top} and {@code bottom}. The gap shrinks if there is not enough room.
   */
  public static List<Double> apart(List<Double> wished, double gap, double top, double bottom) {
    int count = wished.size();
    double room = count < 2 ? gap : Math.min(gap, (bottom - top) / (count - 1));
    List<Integer> order =
        IntStream.range(0, count).boxed().sorted(Comparator.comparing(wished::get)).toList();
    double[] placed = new double[count];
    double min = top;
    for (int index : order) {
      placed[index] = Math.max(wished.get(index), min);
      min = placed[index] + room;
    }
    double max = bottom;
    for (int index : order.reversed()) {
      placed[index] = Math.min(placed[index], max);
      max = placed[index] - room;
    }
    return Arrays.stream(placed).boxed().toList();
  }
}
