package org.ackmark.results.report.chart;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.BackgroundPlace;
import org.ackmark.results.BackgroundUse;
import org.ackmark.results.Breakdown;
import org.ackmark.results.Quantities;
import org.ackmark.results.answer.BackgroundBlocks;
import org.ackmark.results.answer.BackgroundComparison;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.LinearScale;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.Plot;
import org.ackmark.results.report.svg.Plot.Spot;
import org.ackmark.results.report.svg.SeriesStyle;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Phrases;

/** Plots commit times over time, alone and beside background I/O, with its bursts shaded. */
final class BurstChart extends Chart<BackgroundComparison> {
  private static final int MAX_PANELS = 3;
  private static final double HEIGHT = 250;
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
  public void draw(
      List<BackgroundComparison> panels, List<BackgroundComparison> ofAllRuns, Canvas canvas) {
    List<Breakdown.Timeline> all =
        ofAllRuns.stream().flatMap(each -> drawn(each).stream()).map(BurstChart::timeline).toList();
    LinearScale time =
        LinearScale.upTo(
            all.stream().mapToDouble(it -> it.maxNs().size() * (it.stepNs() / NS_PER_SECOND)));
    LogScale latency = LogScale.around(all.stream().flatMap(it -> it.maxNs().stream()));
    for (BackgroundComparison panel : panels) {
      canvas.title(canvas.strip(24), panel.title());
      canvas.panels(
          Math.max(1, drawn(panel).size()),
          drawn(panel),
          _ -> HEIGHT,
          (place, frame) ->
              draw(
                  place,
                  new Plot(canvas, frame, "", place.place().words(), 12, time, latency),
                  canvas));
    }
  }

  private static void draw(BackgroundBlocks place, Plot plot, Canvas canvas) {
    BackgroundUse use = place.typical().breakdown().background();
    for (BackgroundUse.Burst burst : use == null ? List.<BackgroundUse.Burst>of() : use.bursts()) {
      double left = plot.x(burst.startNs() / NS_PER_SECOND);
      double right = plot.x(burst.endNs() / NS_PER_SECOND);
      canvas.box("burst", left, plot.frame().top(), right - left, plot.frame().height());
    }
    Breakdown.Timeline steps = timeline(place);
    List<Spot> spots = new ArrayList<>();
    for (int i = 0; i < steps.maxNs().size(); i++) {
      double ns = steps.maxNs().get(i).doubleValue();
      if (ns > 0) {
        spots.add(new Spot((i + 0.5) * steps.stepNs() / NS_PER_SECOND, ns, false, null));
      }
    }
    plot.up(Quantities::exactTime).across(Quantities::plain, "seconds");
    plot.line("", new SeriesStyle(place.place() == BackgroundPlace.ALONE ? 0 : 1), " thin", spots);
  }
}
