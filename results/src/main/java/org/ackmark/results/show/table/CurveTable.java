package org.ackmark.results.show.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.ackmark.results.judge.answer.LoadCurve;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.limit.Sharing;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LoadRanking.Row;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.RowLoss;
import org.ackmark.results.judge.tradeoff.Survival;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.Terms;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/** Renders a load on a ladder of rates as one table of the p99 by rate and log. Immutable. */
final class CurveTable {
  private static final String MEETS = " ok";

  private final LoadNames names;
  private final List<Observation> observations;
  private final LossEvidence evidence;
  private final List<LoadCurve> curves;
  private final Slo objective;

  private record Line(boolean isRate, String title, Function<LoadCurve, String> cell) {}

  CurveTable(LoadNames names, List<Observation> observations, LossEvidence evidence) {
    this.names = names;
    this.observations = observations;
    this.evidence = evidence;
    this.curves = LoadCurve.of(names, observations);
    this.objective = names.slo();
  }

  /** Returns the table; with {@code verbose} also all that is known of each rate. */
  Document document(boolean verbose) {
    Document text = new Document();
    if (!curves.isEmpty()) {
      LoadTable all = new LoadTable(steps().stream().flatMap(it -> it.blocks().stream()).toList());
      int blocks =
          curves.stream()
              .mapToInt(it -> it.ladder().getFirst().blocks().size())
              .max()
              .orElseThrow();
      text.add(all.workload())
          .space()
          .heading("p99 response time, median of " + Quantities.count(blocks, "block"))
          .add(columns().continued(1))
          .space()
          .add(notes())
          .add(all.setup());
    }
    return verbose ? text.add(details()) : text;
  }

  private List<Row> steps() {
    return curves.stream().flatMap(it -> it.ladder().stream()).toList();
  }

  private Columns<Line> columns() {
    List<Line> lines = new ArrayList<>();
    steps().stream()
        .map(Row::rate)
        .distinct()
        .sorted()
        .forEach(rate ->
            lines.add(
                new Line(
                    true,
                    "at " + perSecond(rate),
                    it -> it.at(rate).map(step -> cell(it, step)).orElse(""))));
    lines.add(
        new Line(
            false,
            "highest rate",
            it -> it.highest().map(step -> perSecond(step.rate())).orElse(Quantities.NONE)));
    lines.add(new Line(false, "limit", CurveTable::limit));
    if (curves.stream().anyMatch(it -> !loses(it).processCrash().nothing())) {
      lines.add(loss("process crash", Survival::processCrash));
    }
    lines.add(loss("power loss", Survival::powerLoss));
    if (curves.stream().anyMatch(it -> Replication.of(it.point()).isPresent())) {
      lines.add(loss("machine loss", Survival::machineLoss));
    }
    Columns<Line> columns = Columns.of(lines).grouped(Line::isRate, _ -> "").text("", Line::title);
    for (LoadCurve curve : curves) {
      String log = names.log(curve.point());
      String settings = curve.name().substring(log.length()).strip();
      columns.number(
          settings.isEmpty() ? "" : log,
          settings.isEmpty() ? log : settings,
          line -> line.cell.apply(curve));
    }
    return columns;
  }

  private static String perSecond(long rate) {
    return Quantities.number(rate) + "/s";
  }

  private String cell(LoadCurve curve, Row step) {
    if (!step.sustained()) {
      long missed = step.missedBlocks();
      return !step.fate(objective).fellBehind()
          ? Terms.cell(Terms.FAILED)
          : missed == step.blocks().size()
              ? "missed"
              : "missed %s/%s".formatted(missed, step.blocks().size());
    }
    String time = step.summary().mark().sign().strip() + Quantities.time(step.p99Ns());
    if (objective.terms().isEmpty()) {
      return time;
    }
    return time
        + (!dropsSyncs(curve) && step.meets(objective) ? MEETS : " ".repeat(MEETS.length()));
  }

  private static String limit(LoadCurve curve) {
    return curve
        .overload()
        .map(it -> it.summary().limit())
        .map(it -> it.cell())
        .orElse(Quantities.NONE);
  }

  private boolean dropsSyncs(LoadCurve curve) {
    return curve.point().guarantee() == Guarantee.POWER_LOSS
        && LossLabels.SYNCS_DROPPED.equals(loses(curve).powerLoss().caveat());
  }

  private Survival loses(LoadCurve curve) {
    return evidence.byDesign(curve.steps().getFirst().blocks().getFirst());
  }

  private Line loss(String failure, Function<Survival, RowLoss> loss) {
    return new Line(false, failure + " loses", it -> loss.apply(loses(it)).label());
  }

  private Document notes() {
    Document text = new Document();
    if (!objective.terms().isEmpty()) {
      text.beside(
          "  ",
          MEETS.strip()
              + ": every block met "
              + objective
              + ". The highest rate ignores that limit.");
    }
    if (curves.stream().anyMatch(this::dropsSyncs)) {
      text.warning(LossLabels.SYNCS_DROPPED);
    }
    if (steps().stream().anyMatch(it -> it.sustained() && it.p99Ns() == null)) {
      text.beside("  ", Quantities.NONE + ": too few commits for a p99; increase --time");
    }
    steps().stream()
        .filter(it -> it.summary().mark() == Status.DISTURBED)
        .findFirst()
        .ifPresent(it ->
            text.beside(
                Status.DISTURBED.sign() + " ",
                "every block was disturbed; in one, " + it.blocks().getFirst().why()));
    if (steps().stream()
        .anyMatch(
            it -> it.summary().worst() == Status.DISTURBED && it.summary().mark() == Status.OK)) {
      text.beside("  ", "Medians leave out disturbed blocks.");
    }
    steps().stream()
        .flatMap(it -> it.sharedMiss(objective).stream())
        .findFirst()
        .ifPresent(it -> text.beside("  ", Terms.INCONCLUSIVE + ": " + Sharing.excuse(it) + "."));
    for (LoadCurve curve : curves) {
      curve.steps().stream()
          .flatMap(it -> it.blocks().stream())
          .filter(it -> it.status() == Status.FAILED)
          .findFirst()
          .ifPresent(it -> text.warning(curve.name() + " failed: " + it.why()));
    }
    return text.beside(
        "  ",
        "missed: the log fell behind. Losses are by design, and ackmark crash tests them. --verbose"
            + " adds the p50, the spread and the bottlenecks.");
  }

  private Document details() {
    Document text = OpenLoadTable.document(names, observations);
    for (LoadCurve curve : curves) {
      List<Observation> own = curve.steps().stream().flatMap(it -> it.blocks().stream()).toList();
      text.space().heading(curve.name()).add(new LoadTable(own).bottlenecks());
    }
    return text;
  }
}
