package org.ackmark.results.report.chart;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.Quantities;
import org.ackmark.results.answer.Answer;
import org.ackmark.results.answer.QuorumChoice;
import org.ackmark.results.answer.QuorumSetting;
import org.ackmark.results.crash.ReplicaLoss;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Frame;
import org.ackmark.results.report.svg.Lanes;
import org.ackmark.results.report.svg.Lanes.Lane;
import org.ackmark.results.report.svg.LinearScale;
import org.ackmark.results.report.svg.Scale;
import org.ackmark.results.report.svg.SeriesStyle;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.text.Columns;

/**
 * Plots the throughput and measured data loss of each quorum configuration. Configurations that
 * tolerate the same failures are grouped together.
 */
final class SurvivalChart extends Chart<SurvivalChart.Panel> {
  private static final double INSET = 16;
  private static final double NAMES = 150;
  private static final double LOSSES = 190;
  private static final double RADIUS = 4.5;

  /**
   * One setting.
   *
   * @param verb what an answer of the run advises about it; null if none names it
   * @param lostOne the most records lost when one replica lost power; empty if not measured
   * @param lostAll the same when all did
   */
  record Row(QuorumSetting setting, String verb, String lostOne, String lostAll) {
    boolean taken() {
      return verb != null;
    }

    String survives() {
      int machines = setting.machinesSurvived();
      String failing = "survives " + Quantities.count(machines, "machine") + " failing";
      if (setting.survivesPowerLoss()) {
        return machines > 0 ? failing + ", or all losing power" : "survives only power loss";
      }
      return machines > 0 ? failing : "survives neither";
    }

    double slowest() {
      return setting.measured().rates().min().orElseThrow();
    }

    double fastest() {
      return setting.measured().rates().max().orElseThrow();
    }

    String lost() {
      return lostAll.isEmpty() ? "" : "lost " + lostOne + " / " + lostAll;
    }
  }

  /** The settings of a run, the safest first. */
  record Panel(List<Row> rows) {}

  SurvivalChart() {
    super(
        "survival",
        "Throughput and fault tolerance",
        "Higher rows tolerate more failures, and further right is faster. Each line spans the"
            + " slowest to the fastest measurement; where lines overlap, the difference may be"
            + " noise. Surviving a machine failure means that no acknowledged write is lost and"
            + " writes continue. If the leader fails, writes wait until you start another leader."
            + " 'Lost' gives two numbers from simulations: the most records lost when one replica"
            + " lost power, and the most lost when all replicas did. Hollow markers are unreliable"
            + " measurements.");
  }

  @Override
  public List<Panel> panels(RunView run) {
    Map<String, String> verbs = new HashMap<>();
    for (Answer answer : run.answers().all()) {
      answer.picks().forEach(pick -> verbs.put(pick.variant(), answer.verb()));
    }
    List<Row> rows =
        QuorumChoice.candidates(run.observations()).stream()
            .map(it ->
                new Row(
                    it,
                    verbs.get(it.label()),
                    most(run.replicaLosses().ofOne(it.point())),
                    most(run.replicaLosses().ofAll(it.point()))))
            .toList();
    return rows.size() < 2 ? List.of() : List.of(new Panel(rows));
  }

  private static String most(Optional<ReplicaLoss> loss) {
    return loss.map(it -> Quantities.number(it.lostRecords().max())).orElse("");
  }

  @Override
  public String message(List<Panel> panels) {
    return panels.getFirst().rows.stream()
        .filter(Row::taken)
        .findFirst()
        .map(row ->
            "%s %s, at %s commits a second"
                .formatted(
                    row.setting.label(), row.survives(), Quantities.rate(row.setting.perSecond())))
        .orElse("None of the reliably measured quorum configurations tolerates a failure");
  }

  @Override
  public Columns<Row> numbers(Panel panel) {
    return Columns.of(panel.rows)
        .text("setting", row -> row.setting.label())
        .text("promise", Row::survives)
        .number("commits/s", row -> Quantities.rate(row.setting.perSecond()))
        .number("slowest block", row -> Quantities.rate(row.slowest()))
        .number("fastest block", row -> Quantities.rate(row.fastest()))
        .number("lost: one", Row::lostOne)
        .number("lost: all", Row::lostAll);
  }

  @Override
  public void draw(List<Panel> panels, List<Panel> ofAllRuns, Canvas canvas) {
    Scale rates =
        LinearScale.upTo(
            ofAllRuns.stream()
                .flatMap(panel -> panel.rows.stream())
                .mapToDouble(Row::fastest)
                .max()
                .orElse(1));
    for (Panel panel : panels) {
      Lanes<Row> lanes = new Lanes<>(Lanes.bands(panel.rows, Row::survives), !canvas.broad());
      Frame bands = canvas.strip(lanes.height() + Lanes.AXIS).between(0, Lanes.AXIS);
      Frame frame = canvas.broad() ? bands.within(NAMES, LOSSES) : bands.within(INSET, INSET);
      lanes.grounds(canvas, bands);
      canvas.axisBelow(frame, rates, Quantities::roundRate, "commits/s");
      lanes.names(canvas, bands);
      lanes.rows(bands).forEach(lane -> draw(lane, bands, frame, rates, canvas));
    }
  }

  private static void draw(Lane<Row> lane, Frame bands, Frame frame, Scale rates, Canvas canvas) {
    Row row = lane.row();
    QuorumSetting setting = row.setting;
    String colour = new SeriesStyle(row.taken() ? 1 : 0).colour();
    String name = setting.label() + (row.taken() ? " (" + row.verb + ")" : "");
    canvas.text("label inband", bands.left() + Lanes.INSET, lane.words(), name);
    canvas.textBefore("quiet inband", bands.right() - Lanes.INSET, lane.words(), row.lost());
    double y = lane.y();
    canvas.line(
        "line " + colour, frame.x(rates, row.slowest()), y, frame.x(rates, row.fastest()), y);
    canvas
        .circle(
            "mark " + colour + (setting.measured().valid() ? "" : " hollow"),
            frame.x(rates, setting.perSecond()),
            y,
            RADIUS)
        .tooltip(setting.label() + ": " + setting.cost());
  }
}
