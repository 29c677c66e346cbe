package org.ackmark.results.show.report.chart;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.text.Columns;

/**
 * Base class for the charts in the HTML report. Charts are immutable and render deterministically.
 *
 * @param <P> the data of one panel
 */
public abstract class Chart<P> {
  /** The HTML anchor id, unique among charts. */
  public final String id;

  /** The short section heading. */
  public final String heading;

  /** The caption that explains the axes and markers. */
  public final String reading;

  private final int maxPanels;
  private final String which;

  Chart(String id, String heading, String reading) {
    this(id, heading, reading, Integer.MAX_VALUE, "");
  }

  /**
   * Creates a chart that shows only its first panels; {@code which} describes them after "those".
   */
  Chart(String id, String heading, String reading, int maxPanels, String which) {
    this.maxPanels = maxPanels;
    this.which = which;
    this.id = id;
    this.heading = heading;
    this.reading = reading;
  }

  /** Returns all panels that a run has data for, which may be none. */
  public abstract List<P> panels(RunView run);

  /** Selects the panels to show. */
  public List<P> shown(List<P> all) {
    return all.stream().limit(maxPanels).toList();
  }

  /** Returns the main finding of the panels in one sentence. */
  public abstract String message(List<P> panels);

  /** Returns the message for a run; empty if the run has no data for this chart. */
  public Optional<String> finding(RunView run) {
    List<P> panels = shown(panels(run));
    return panels.isEmpty() ? Optional.empty() : Optional.of(message(panels));
  }

  /** Returns an additional note, such as which panels are not shown; empty if there is none. */
  public String remark(List<P> panels, List<P> all) {
    return panels.size() == all.size()
        ? ""
        : "Showing %s of %s measurements: those %s.".formatted(panels.size(), all.size(), which);
  }

  /** Returns whether a drawing adds anything to the message. */
  public boolean drawable(List<P> panels) {
    return true;
  }

  /** Returns the data of a panel as a table. All panels must have the same headings. */
  public abstract Columns<?> numbers(P panel);

  /** Describes the drawing of one run's panels. */
  public abstract Picture picture(List<P> panels, AllRuns<P> all);
}
