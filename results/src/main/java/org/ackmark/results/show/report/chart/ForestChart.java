package org.ackmark.results.show.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.EffectCells;
import org.ackmark.results.judge.tradeoff.RowNames;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.Lane;
import org.ackmark.results.show.report.plot.LanePlot;
import org.ackmark.results.show.report.plot.LanePlot.Label;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spacing;
import org.ackmark.results.show.report.svg.Shape;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.results.text.Columns;

/**
 * Draws a forest plot that compares a candidate build with a baseline. Shows each metric's change,
 * confidence interval and tolerance margin.
 */
final class ForestChart extends Chart<ForestChart.Panel> {
  private static final double MAX_AS_PERCENT = 200;

  private static final double LANE = 25;
  private static final double RADIUS = 5;

  /**
   * One effect, oriented so that more is better.
   *
   * @param control whether it compares the base with itself
   */
  record Row(String name, Effect effect, boolean control) {
    /** Orients a percentage so that more is better. */
    double turned(double percent) {
      return effect.higherIsBetter() ? percent : -percent;
    }

    Label label() {
      return new Label(
          name + ", " + effect.metric(), percent() + " " + verdict(), effect.primary() && !control);
    }

    String verdict() {
      return effect.verdict() == null ? "" : effect.verdict().name().toLowerCase(Locale.ROOT);
    }

    String percent() {
      return ForestChart.percent(effect.effectPercent());
    }

    String interval() {
      String low = effect.lowPercent() == null ? "below" : ForestChart.percent(effect.lowPercent());
      String high =
          effect.highPercent() == null ? "above" : ForestChart.percent(effect.highPercent());
      return low + " to " + high;
    }
  }

  /**
   * One candidate against its base.
   *
   * @param judged the effects that the conclusion rests on, including those without an estimate
   * @param rows the effects that have an estimate, primary ones first
   */
  record Panel(String title, String conclusion, List<Effect> judged, List<Row> rows) {}

  private static Stream<Row> rows(List<Panel> panels) {
    return panels.stream().flatMap(panel -> panel.rows.stream());
  }

  /** Formats a change as a percentage or, if it is large, as a factor. */
  static String percent(double percent) {
    return percent >= MAX_AS_PERCENT
        ? Quantities.times(1 + percent / 100) + " times as much"
        : Quantities.change(percent);
  }

  ForestChart() {
    super(
        "effects",
        "Candidate compared with baseline",
        "For every metric, improvements are plotted to the right. A square is the estimated change,"
            + " and its line is the 95 % confidence interval. The grey band is the tolerance"
            + " margin, and the small ticks mark the smallest detectable change. Only the primary"
            + " metric (bold) determines the verdict. Hollow squares have no verdict or compare the"
            + " baseline with itself.");
  }

  @Override
  public List<Panel> panels(RunView run) {
    return run.comparisons().stream()
        .map(ForestChart::panel)
        .filter(panel -> !panel.rows.isEmpty() || !panel.judged.isEmpty())
        .toList();
  }

  private static Panel panel(Comparison comparison) {
    List<Row> rows = new ArrayList<>();
    RowNames names = comparison.names();
    comparison.effects().stream()
        .sorted(Comparator.comparing(effect -> !effect.primary()))
        .forEach(effect -> rows.add(row(effect, names, false)));
    comparison.controls().forEach(effect -> rows.add(row(effect, names, true)));
    String conclusion =
        comparison.noVerdict() != null
            ? Terms.cell(Terms.INCONCLUSIVE) + ": " + comparison.noVerdict()
            : comparison.verdict().name().toLowerCase(Locale.ROOT);
    String title =
        "%s against %s".formatted(comparison.candidate().name(), comparison.base().name());
    return new Panel(
        title,
        conclusion,
        comparison.judged(),
        rows.stream().filter(r -> r.effect.effectPercent() != null).toList());
  }

  private static Row row(Effect effect, RowNames names, boolean control) {
    return new Row(names.withLoad(effect.point()) + (control ? " (control)" : ""), effect, control);
  }

  @Override
  public String message(List<Panel> panels) {
    List<Effect> judged = panels.stream().flatMap(panel -> panel.judged.stream()).toList();
    if (judged.stream().allMatch(effect -> effect.verdict() == null && effect.failure() == null)) {
      return Words.sentence(panels.getFirst().conclusion);
    }
    List<Effect> lacking = judged.stream().filter(effect -> effect.failure() != null).toList();
    if (!lacking.isEmpty()) {
      Effect first = lacking.getFirst();
      RowNames names = new RowNames(judged.stream().map(Effect::point).toList());
      return "The candidate has no result in %s of %s comparisons: %s, %s"
          .formatted(lacking.size(), judged.size(), names.withLoad(first.point()), first.failure());
    }
    for (ChangeKind verdict : List.of(ChangeKind.REGRESSED, ChangeKind.IMPROVED)) {
      List<Row> found =
          rows(panels).filter(row -> row.effect.verdict() == verdict && !row.control).toList();
      if (!found.isEmpty()) {
        Row first = found.getFirst();
        return "%s of %s comparisons %s: %s, %s %s (%s)"
            .formatted(
                found.size(),
                judged.size(),
                first.verdict(),
                first.name,
                first.effect.metric(),
                first.percent(),
                first.interval());
      }
    }
    long same = judged.stream().filter(effect -> effect.verdict() == ChangeKind.SAME).count();
    return same == judged.size()
        ? "No slowdown exceeds its tolerance margin (comparisons: %s)".formatted(same)
        : "Inconclusive: %s of %s differences may be noise"
            .formatted(judged.size() - same, judged.size());
  }

  @Override
  public boolean drawable(List<Panel> panels) {
    return rows(panels).findAny().isPresent();
  }

  @Override
  public String remark(List<Panel> panels, List<Panel> all) {
    if (panels.size() == 1 && rows(panels).noneMatch(row -> row.effect.verdict() != null)) {
      return "";
    }
    return panels.stream()
        .map(panel -> Words.sentence(panel.title) + ": " + panel.conclusion + ".")
        .collect(Collectors.joining(" "));
  }

  @Override
  public Columns<Row> numbers(Panel panel) {
    return Columns.of(panel.rows)
        .text("point", Row::name)
        .text("metric", row -> row.effect.metric())
        .number("base", row -> EffectCells.value(row.effect, row.effect.base()))
        .number("candidate", row -> EffectCells.value(row.effect, row.effect.candidate()))
        .number("effect", Row::percent)
        .text("95 % interval", Row::interval)
        .number("margin", row -> "±" + Quantities.percent(row.effect.marginPercent()))
        .number("detectable", row -> Quantities.percent(row.effect.detectablePercent()))
        .number("pairs", row -> Integer.toString(row.effect.samples()))
        .text("verdict", Row::verdict);
  }

  @Override
  public Picture picture(List<Panel> panels, AllRuns<Panel> all) {
    return Picture.of(1, panels.stream().map(ForestChart::plot));
  }

  private static LanePlot<Row> plot(Panel panel) {
    Axis changes = new Axis(Spacing.CHANGE, "right is better", ForestChart::change);
    return new LanePlot<>(panel.rows, _ -> "", Row::label, LANE)
        .column(panel.title, 1, changes, ForestChart::marks)
        .rule("zero", 0, "");
  }

  private static String change(double percent) {
    return percent == 0
        ? "0"
        : Quantities.plain(Math.abs(percent)) + " % " + (percent > 0 ? "better" : "worse");
  }

  private static void marks(Row row, Lane lane) {
    Effect effect = row.effect;
    String state = row.control || row.verdict().isEmpty() ? "aside" : row.verdict();
    double low =
        row.turned(Objects.requireNonNullElse(effect.lowPercent(), Double.NEGATIVE_INFINITY));
    double high =
        row.turned(Objects.requireNonNullElse(effect.highPercent(), Double.POSITIVE_INFINITY));
    lane.bar("margin", -effect.marginPercent(), effect.marginPercent(), LANE - 1, null)
        .interval("interval " + state, low, high);
    if (effect.detectablePercent() != null) {
      lane.tick("found", -effect.detectablePercent()).tick("found", effect.detectablePercent());
    }
    String tooltip =
        "%s, %s: %s, %s".formatted(row.name, effect.metric(), row.percent(), row.interval());
    lane.mark(
        Shape.SQUARE, "estimate " + state, row.turned(effect.effectPercent()), RADIUS, tooltip);
  }
}
