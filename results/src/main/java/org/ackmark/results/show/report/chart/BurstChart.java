package org.ackmark.results.show.report.chart;

import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.results.judge.answer.BackgroundBlocks;
import org.ackmark.results.judge.answer.BackgroundComparison;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.BackgroundUse;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.plot.Stroke;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.text.Columns;

/** Plots commit times over time, alone and beside background I/O, with its bursts shaded. */
final class BurstChart extends Chart<BackgroundComparison> {
  private static final int MAX_PANELS = 3;
  private static final double HEIGHT = 160;
  private static final double NS_PER_SECOND = 1e9;

  BurstChart() {
    super(
        "bursts",
        "Commits beside background I/O",
        "The line shows the longest commit that began at each moment: its response time under an"
            + " offered rate, otherwise its service time. The bursts of background I/O are shaded."
            + " Each panel shows the measurement with the median maximum.",
        MAX_PANELS,
        "with the longest stalls");
  }

  @Override
  public List<BackgroundComparison> panels(RunView run) {
    return BackgroundComparison.in(run.observations(), run.findings());
  }

  @Override
  public String message(List<BackgroundComparison> panels) {
    BackgroundComparison first = panels.getFirst();
    return first.separateDisk().sentence().replaceFirst("\\.$", "") + " (" + first.title() + ")";
  }

  @Override
  public String remark(List<BackgroundComparison> shown, List<BackgroundComparison> all) {
    String notes = String.join(" ", shown.getFirst().notes());
    return Phrases.joined(" ", notes, super.remark(shown, all));
  }

  @Override
  public boolean drawable(List<BackgroundComparison> panels) {
    return panels.stream().anyMatch(each -> !drawn(each).isEmpty());
  }

  @Override
  public Columns<?> numbers(BackgroundComparison panel) {
    return panel
        .columns()
        .text("log", _ -> panel.title())
        .text("conclusion", _ -> panel.separateDisk().conclusion().label());
  }

  private static List<BackgroundBlocks> drawn(BackgroundComparison panel) {
    return panel.places().stream()
        .filter(it -> !it.blocks().isEmpty() && timeline(it) != null)
        .toList();
  }

  private static Breakdown.Timeline timeline(BackgroundBlocks place) {
    return place.typical().breakdown().timeline();
  }

  @Override
  public Picture picture(List<BackgroundComparison> panels, AllRuns<BackgroundComparison> all) {
    Picture picture = new Picture();
    for (BackgroundComparison panel : panels) {
      List<LinePlot> plots = drawn(panel).stream().map(BurstChart::plot).toList();
      picture.heading(panel.title()).plots(plots.size(), plots);
    }
    return picture;
  }

  private static LinePlot plot(BackgroundBlocks place) {
    List<Long> maxNs = timeline(place).maxNs();
    double step = timeline(place).stepNs() / NS_PER_SECOND;
    Axis seconds = Axis.seconds("seconds").covering(maxNs.size() * step);
    LinePlot plot =
        new LinePlot("", place.place().words(), seconds, Axis.latency("longest"), HEIGHT);
    BackgroundUse use = place.typical().breakdown().background();
    for (BackgroundUse.Burst burst : use == null ? List.<BackgroundUse.Burst>of() : use.bursts()) {
      plot.shade("burst", burst.startNs() / NS_PER_SECOND, burst.endNs() / NS_PER_SECOND);
    }
    return plot.path(
        place.place() == BackgroundPlace.ALONE ? "line thin c0" : "line thin c1",
        Stroke.JOINED,
        IntStream.range(0, maxNs.size())
            .filter(i -> maxNs.get(i) > 0)
            .mapToObj(i -> new Spot((i + 0.5) * step, maxNs.get(i))));
  }
}
