package org.ackmark.results.show.report.chart;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.show.report.view.RunView;

/** Lists the charts of the HTML report and selects the charts that apply to a benchmark run. */
public final class Charts {
  /** The chart that opens the report of a sweep. */
  public static final Chart<?> SWEEP = new SweepChart();

  /** All charts in report order. A comparison comes first, since the run was made for it. */
  public static final List<Chart<?>> ALL =
      List.of(
          new ForestChart(),
          SWEEP,
          new KnobChart(),
          new TuneChart(),
          new BurstChart(),
          new HostsChart(),
          new ForecastChart(),
          new FaultChart(),
          new LoadComparisonChart(),
          new LoadChart(),
          new SustainedChart(),
          new PercentileChart(),
          new HeatChart(),
          new ThroughputChart(),
          new CostChart(),
          new DriftChart());

  /**
   * The charts for a tuning run. Tuning tests each setting at one rate, so the load charts would
   * show single points.
   */
  private static final Set<String> OF_A_SEARCH = Set.of("knobs", "tune", "bursts", "hosts");

  private Charts() {}

  /** Returns the charts that suit these runs. */
  public static List<Chart<?>> of(List<RunView> runs) {
    boolean searches = runs.stream().allMatch(run -> run.tuned().isPresent());
    return ALL.stream().filter(chart -> !searches || OF_A_SEARCH.contains(chart.id)).toList();
  }

  /** Returns the most relevant chart for which the run has data. */
  public static Optional<Chart<?>> lead(RunView run) {
    return of(List.of(run)).stream().filter(chart -> canLead(chart, run)).findFirst();
  }

  private static <P> boolean canLead(Chart<P> chart, RunView run) {
    List<P> panels = chart.shown(chart.panels(run));
    // A comparison leads even without a drawing, because its heading is the verdict.
    return !panels.isEmpty() && (chart instanceof ForestChart || chart.drawable(panels));
  }
}
