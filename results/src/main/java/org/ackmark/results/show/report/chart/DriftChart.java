package org.ackmark.results.show.report.chart;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spacing;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.text.Columns;

/**
 * Plots raw disk latency before, between and after the measurement rounds, to show whether the
 * disk's speed changed during a run.
 */
final class DriftChart extends Chart<DriftChart.Data> {
  /** The largest ratio between probes that counts as stable: give or take a fifth. */
  private static final double STABLE = 1.5;

  private static final double HEIGHT = 190;

  /** Two probes show no trend, so the message is enough. */
  private static final int MIN_PROBES = 3;

  /**
   * The probes of a run.
   *
   * @param probes the probes, all of the same method
   * @param disturbed the disturbed blocks, counted from 0
   */
  record Data(List<ProbePoint> probes, Set<Integer> disturbed, int blocks) {
    String method() {
      return probes.getFirst().method() + " of " + Quantities.size(probes.getFirst().sizeBytes());
    }

    String place(ProbePoint probe) {
      return probe.block() >= blocks ? "at the end" : "before block " + (probe.block() + 1);
    }

    Stream<Spot> spots(String name, Function<ProbePoint, Number> ns) {
      return probes.stream()
          .map(probe -> {
            String tooltip = name + " " + place(probe) + ": " + Quantities.time(ns.apply(probe));
            return new Spot(probe.block(), ns.apply(probe), false, tooltip);
          });
    }

    String fate(ProbePoint probe) {
      return probe.block() >= blocks
          ? Quantities.NONE
          : disturbed.contains(probe.block()) ? "disturbed" : "ok";
    }
  }

  DriftChart() {
    super(
        "drift",
        "Was the device stable?",
        "Each marker shows raw disk latency before, between or after the measurement blocks"
            + " (rounds). A flat line means that the blocks are comparable. Shaded blocks were"
            + " flagged as disturbed.");
  }

  @Override
  public List<Data> panels(RunView run) {
    List<ProbePoint> placed =
        run.probe().stream().filter(p -> p.block() != null && p.skipped() == null).toList();
    if (placed.isEmpty()) {
      return List.of();
    }
    ProbePoint first = placed.getFirst();
    List<ProbePoint> probes =
        placed.stream()
            .filter(p -> p.method().equals(first.method()))
            .filter(p -> p.sizeBytes() == first.sizeBytes())
            .filter(p -> p.queueDepth() == first.queueDepth())
            .toList();
    Set<Integer> disturbed =
        run.observations().stream()
            .filter(o -> o.status() == Status.DISTURBED)
            .map(Observation::block)
            .collect(Collectors.toCollection(TreeSet::new));
    return List.of(new Data(probes, disturbed, run.blocks()));
  }

  /** Returns the median time of the writes, or their mean if there were too few. */
  private static Double p50Ns(ProbePoint point) {
    Long p50Ns = point.latency().p50Ns();
    return Math.max(1, p50Ns == null ? 1e9 / point.opsPerSecond() : p50Ns.doubleValue());
  }

  @Override
  public String message(List<Data> panels) {
    Data data = panels.getFirst();
    DoubleSummaryStatistics medians =
        data.probes.stream().mapToDouble(DriftChart::p50Ns).summaryStatistics();
    double min = medians.getMin();
    double max = medians.getMax();
    if (data.probes.size() == 1) {
      return "The device took %s for one %s; its latency was measured only once"
          .formatted(Quantities.time(min), data.method());
    }
    if (max / min < STABLE) {
      return String.format(
          Locale.ROOT,
          "The device was stable: one %s took %s, give or take %.0f %%",
          data.method(),
          Quantities.time((min + max) / 2),
          Math.max(1, 100 * (max - min) / (max + min)));
    }
    return "The device was not stable: one %s took between %s and %s"
        .formatted(data.method(), Quantities.time(min), Quantities.time(max));
  }

  @Override
  public boolean drawable(List<Data> panels) {
    return panels.getFirst().probes.size() >= MIN_PROBES;
  }

  @Override
  public Columns<ProbePoint> numbers(Data data) {
    return Columns.of(data.probes)
        .text("probe", data::place)
        .number("p50", probe -> Quantities.time(p50Ns(probe)))
        .number("p99", probe -> Quantities.time(probe.latency().p99Ns()))
        .text("block after it", data::fate);
  }

  @Override
  public Picture picture(List<Data> panels, AllRuns<Data> all) {
    Data data = panels.getFirst();
    Axis blocks =
        new Axis(Spacing.COUNTED, "blocks completed", Quantities::plain).covering(data.blocks);
    LinePlot plot =
        new LinePlot("", "", blocks, Axis.latency("probe"), HEIGHT)
            .line("p50", new SeriesStyle(0), "", data.spots("p50", DriftChart::p50Ns))
            .line(
                "p99", new SeriesStyle(1), "dashed", data.spots("p99", it -> it.latency().p99Ns()));
    data.disturbed.forEach(block -> plot.shade("disturbed", block, block + 1.0));
    return Picture.of(1, Stream.of(plot));
  }
}
