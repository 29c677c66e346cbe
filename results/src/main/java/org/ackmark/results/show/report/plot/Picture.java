package org.ackmark.results.show.report.plot;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ackmark.results.show.report.svg.Canvas;
import org.ackmark.results.show.report.svg.Frame;
import org.ackmark.results.show.report.svg.Labels;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.svg.Shape;

/** Plots, legends and lines of text from top to bottom, for any width. Not thread-safe. */
public final class Picture {
  private static final double PANEL_GAP = 26;
  private static final double LINE = 20;
  private static final double SAMPLE = 4;

  private final List<Consumer<Canvas>> parts = new ArrayList<>();
  private final List<Axis> axes = new ArrayList<>();

  /** An entry of a legend. */
  public record LegendEntry(Shape shape, String cssClass, String text) {
    public LegendEntry(SeriesStyle style, boolean hollow, String text) {
      this(style.shape(), style.marker(hollow), text);
    }
  }

  /** Returns a picture of plots that fill its width, at most {@code across} of them in a row. */
  public static Picture of(int across, Stream<? extends Plot> plots) {
    List<? extends Plot> all = plots.toList();
    return new Picture().plots(Math.min(across, all.size()), all);
  }

  /** Gives axes of the same name the same scale, so that plots and runs can be compared. */
  public static void shareAxes(Collection<Picture> pictures) {
    Axis.share(pictures.stream().flatMap(picture -> picture.axes.stream()).toList());
  }

  /** Adds plots, {@code across} of them per row on a broad canvas and one per row otherwise. */
  public Picture plots(int across, List<? extends Plot> plots) {
    plots.forEach(plot -> axes.addAll(plot.axes()));
    parts.add(canvas -> {
      int columns = Canvas.isBroad(canvas.width()) ? across : 1;
      for (int first = 0; first < plots.size(); first += columns) {
        row(canvas, columns, plots.subList(first, Math.min(first + columns, plots.size())));
      }
    });
    return this;
  }

  private static void row(Canvas canvas, int columns, List<? extends Plot> plots) {
    List<Frame> places = canvas.strip(0).columns(columns, PANEL_GAP);
    double width = places.getFirst().width();
    canvas.strip(plots.stream().mapToDouble(plot -> plot.height(width)).max().orElseThrow());
    for (int i = 0; i < plots.size(); i++) {
      plots.get(i).draw(canvas, places.get(i));
    }
  }

  public Picture heading(String text) {
    parts.add(canvas -> canvas.title(canvas.strip(LINE + SAMPLE), text));
    return this;
  }

  public Picture note(String text) {
    parts.add(canvas -> canvas.text("quiet", 0, canvas.strip(LINE).top() + SAMPLE, text));
    return this;
  }

  /** Adds a legend, whose entries flow like the words of a paragraph. */
  public Picture legend(List<LegendEntry> keys) {
    parts.add(canvas -> {
      double x = canvas.width();
      double y = 0;
      for (LegendEntry key : keys) {
        String text = Labels.fitted(key.text, canvas.width() - LINE);
        if (x + LINE + Labels.width(text) > canvas.width()) {
          x = 0;
          y = canvas.strip(LINE).top() + LINE / 2;
        }
        key.shape.draw(canvas, key.cssClass, x + 2 * SAMPLE, y, SAMPLE);
        canvas.text("label", x + LINE, y + SAMPLE, text);
        x += Labels.width(text) + 1.8 * LINE;
      }
      canvas.strip(LINE / 2);
    });
    return this;
  }

  public Canvas draw(double width) {
    Canvas canvas = new Canvas(width);
    parts.forEach(part -> part.accept(canvas));
    return canvas;
  }
}
