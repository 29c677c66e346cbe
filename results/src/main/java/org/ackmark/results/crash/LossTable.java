package org.ackmark.results.crash;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Footnotes;
import org.ackmark.results.text.Grid;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;

/**
 * Renders crash test results for a terminal: guarantee violations, each log's measured and allowed
 * data loss, and the control tests that validate the results. Immutable.
 */
public final class LossTable {
  private static final int TERM_WIDTH = 10;
  private static final int INDENT = 4;

  private final CrashResult result;
  private final TableStyle style;

  private LossTable(CrashResult result, TableStyle style) {
    this.result = result;
    this.style = style;
  }

  /** Returns the table as text, with a final line end. */
  public static String render(CrashResult result, TableStyle style) {
    return result.rows().isEmpty() ? "No crash tests ran.\n" : new LossTable(result, style).text();
  }

  private String text() {
    List<String> lines = new ArrayList<>();
    if (result.answer() != null) {
      style
          .wrapped(style.printable(result.answer().text()), 0)
          .forEach(line -> lines.add(style.strong(line)));
      lines.add("");
    }
    lines.addAll(FailureText.lines(result, style));
    if (result.hasCheck()) {
      lines.addAll(CheckTable.lines(result, style));
      addPart(lines, controls());
    } else {
      addLosses(lines);
    }
    return String.join("\n", lines) + "\n";
  }

  private void addLosses(List<String> lines) {
    Footnotes footnotes = new Footnotes();
    lines.add(style.strong("acknowledged writes lost in a crash" + style.dot() + effort()));
    lines.addAll(new LossGrid(result, style, footnotes).lines());
    addPart(lines, footnotes.lines(style).stream().map(style::faint).toList());
    addPart(lines, controls());
    addPart(lines, legend().stream().map(style::faint).toList());
  }

  private static void addPart(List<String> lines, List<String> part) {
    if (!part.isEmpty()) {
      lines.add("");
      lines.addAll(part);
    }
  }

  private String effort() {
    long states =
        result.rows().stream()
            .filter(row -> row.outcome() != null)
            .mapToLong(row -> row.outcome().statesDistinct())
            .sum();
    return Quantities.count(states, "crash state");
  }

  private List<String> controls() {
    List<String> lines = new ArrayList<>();
    // Their details would push a cause away, and say nothing about a command.
    boolean brief =
        result.hasCheck()
            || (result.controls().size() > 1 && result.rows().stream().anyMatch(CrashRow::broken));
    int count = result.controls().size();
    if (brief && count > 0 && result.controls().stream().allMatch(CrashControl::asIntended)) {
      return List.of(
          "%s %s had the expected result."
              .formatted(
                  style.tick(),
                  count == 1 ? "The control test" : "All " + count + " control tests"));
    }
    if (count > 0) {
      lines.add("Control tests (cases with a known result):");
    }
    for (CrashControl control : result.controls()) {
      String name = control.name() + " on " + control.fileSystem() + ": " + control.seen();
      if (control.asIntended()) {
        style.wrapped(style.tick() + " " + name, INDENT).forEach(lines::add);
      } else {
        style
            .wrapped("! " + name + ", expected: " + control.intended(), INDENT)
            .forEach(line -> lines.add(style.warning(line)));
      }
    }
    return lines;
  }

  private List<String> legend() {
    List<String> lines = new ArrayList<>();
    lines.add("Each cell is the worst of its crash states:");
    define(
        lines,
        LossLabels.NONE,
        "Every acknowledged record survived, in at least %s states from %s runs."
            .formatted(CrashOutcome.MIN_STATES, CrashOutcome.MIN_RUNS));
    define(lines, "a time", "The span from the oldest lost acknowledgement to the newest.");
    if (outcomes().anyMatch(CrashOutcome::lostAWholeRun)) {
      define(lines, LossLabels.ALL_OF_RUN, LossLabels.ALL_OF_RUN_MEANING);
    }
    if (result.rows().stream().anyMatch(LossLabels::isUnbounded)) {
      define(
          lines, LossLabels.UNBOUNDED, "The loss has no limit: a longer run would have lost more.");
    }
    if (result.rows().stream().anyMatch(LossLabels::isScaledDown)) {
      define(
          lines,
          LossLabels.BOUNDED,
          "The log lost records, but stayed within its byte limit, which the simulation scales"
              + " down. Time is not simulated.");
    }
    if (has(CrashVerdict.BROKEN)) {
      define(
          lines,
          LossLabels.BROKEN,
          "The log lost more than allowed, or did not recover correctly.");
    }
    if (outcomes().anyMatch(outcome -> outcome.lostNothing() && !outcome.isConclusive())) {
      define(
          lines,
          LossLabels.TOO_FEW,
          "Nothing was lost, but too few crashes were tested to be sure.");
    }
    if (!result.costs().isEmpty()) {
      define(
          lines,
          "p99",
          "The 99th percentile of commit latency on the --dir disk, from the driver's 'begin' line"
              + " to its 'ack' line. It includes the overhead of driver and pipe.");
    }
    define(lines, "runs", "The recorded runs that the states come from." + bound());
    return lines;
  }

  private String bound() {
    return outcomes().anyMatch(CrashOutcome::isBounding)
        ? " After n runs without loss, the chance of loss per run is below 3/n, with 95 %"
            + " confidence."
        : "";
  }

  private Stream<CrashOutcome> outcomes() {
    return result.rows().stream().filter(CrashRow::hasVerdict).map(CrashRow::outcome);
  }

  private boolean has(CrashVerdict verdict) {
    return result.rows().stream().anyMatch(row -> row.verdict() == verdict);
  }

  private void define(List<String> lines, String term, String meaning) {
    lines.addAll(Wrapping.definition(term, TERM_WIDTH, meaning, style.width()));
  }

  /** A grid with a row for each log and a column for each crash, ending in the sample sizes. */
  private static final class LossGrid {
    private static final int MARK_WIDTH = 2;

    private final List<CrashRow> rows;
    private final List<Observation> costs;
    private final List<CrashedLog> logs;
    private final List<Crash> crashes;
    private final TableStyle style;
    private final Footnotes footnotes;

    private record Crash(CrashClass crashClass, String fileSystem) {
      boolean of(CrashRow row) {
        return crashClass == row.crashClass() && fileSystem.equals(row.fileSystem());
      }
    }

    LossGrid(CrashResult result, TableStyle style, Footnotes footnotes) {
      this.rows = result.rows();
      this.costs = result.costs();
      this.style = style;
      this.footnotes = footnotes;
      this.logs =
          rows.stream()
              .map(CrashRow::log)
              .distinct()
              .sorted(Comparator.comparing(CrashedLog::guarantee, Comparator.reverseOrder()))
              .toList();
      this.crashes =
          rows.stream()
              .map(row -> new Crash(row.crashClass(), row.fileSystem()))
              .distinct()
              .sorted(Comparator.comparing(Crash::crashClass))
              .toList();
    }

    /** Puts as many kinds of crash side by side as fit in a line, and the others below. */
    List<String> lines() {
      List<String> lines = new ArrayList<>();
      List<Crash> some = new ArrayList<>();
      for (CrashClass next : CrashClass.values()) {
        List<Crash> more = new ArrayList<>(some);
        crashes.stream().filter(crash -> crash.crashClass == next).forEach(more::add);
        if (!some.isEmpty() && !grid(more).fitsWhole()) {
          lines.addAll(lines(grid(some)));
          lines.add("");
          more.removeAll(some);
        }
        some = more;
      }
      lines.addAll(lines(grid(some)));
      return lines;
    }

    private record Line(
        String name, String allowed, Optional<Observation> cost, Function<Crash, String> cell) {
      /** Returns a metric of the commit cost; empty for the lines below the logs. */
      String metric(Function<Observation, String> text) {
        return cost.map(text).orElse("");
      }
    }

    private Grid grid(List<Crash> some) {
      List<Line> lines = new ArrayList<>();
      logs.forEach(log ->
          lines.add(
              new Line(
                  log.variant(),
                  LossLabels.allowed(log),
                  costs.stream().filter(c -> c.point().variant().equals(log.variant())).findFirst(),
                  crash -> lost(log, crash))));
      lines.add(tried("runs", CrashOutcome::independentRuns));
      lines.add(tried("states", CrashOutcome::statesDistinct));
      Columns<Line> columns = Columns.of(lines).text("variant", Line::name);
      columns.text("may lose", Line::allowed);
      if (!costs.isEmpty()) {
        columns.number("commits/s", line -> line.metric(this::rate));
        columns.number("p99", line -> line.metric(this::p99));
      }
      some.forEach(
          c -> columns.number(c.crashClass.label(), c.fileSystem, line -> line.cell.apply(c)));
      addLate(columns, some);
      return columns.grid(MARK_WIDTH, style);
    }

    /** Adds a column if a recovery timed out, since its data may still be intact. */
    private void addLate(Columns<Line> columns, List<Crash> some) {
      Map<String, Long> states = new HashMap<>();
      long limitNs = 0;
      for (CrashRow row : rows) {
        if (row.hasVerdict()
            && row.outcome().lateStarts() > 0
            && some.stream().anyMatch(c -> c.of(row))) {
          states.merge(row.log().variant(), row.outcome().lateStarts(), Long::sum);
          limitNs = row.outcome().recoveryNs().max();
        }
      }
      if (!states.isEmpty()) {
        columns.number(
            "not recovered",
            "in " + Quantities.time(limitNs),
            line ->
                states.containsKey(line.name)
                    ? Quantities.count(states.get(line.name), "state")
                    : "");
      }
    }

    private String rate(Observation cost) {
      Double perSecond = cost.cost().commitsPerSecond();
      return perSecond == null ? footnotes.notAvailable(cost.why()) : Quantities.rate(perSecond);
    }

    private String p99(Observation cost) {
      Long p99Ns = cost.latency().p99Ns();
      String why = cost.why() == null ? cost.latency().percentilesSkipped() : cost.why();
      return p99Ns == null ? footnotes.notAvailable(why) : Quantities.time(p99Ns);
    }

    private Line tried(String name, ToLongFunction<CrashOutcome> count) {
      return new Line(name, "each", Optional.empty(), crash -> min(crash, count));
    }

    /** Returns the smallest sample size of any log for this crash. */
    private String min(Crash crash, ToLongFunction<CrashOutcome> count) {
      OptionalLong min =
          rows.stream()
              .filter(row -> crash.of(row) && row.outcome() != null)
              .mapToLong(row -> count.applyAsLong(row.outcome()))
              .min();
      return min.isEmpty() ? "-" : Quantities.number(min.getAsLong());
    }

    private String lost(CrashedLog log, Crash crash) {
      return rows.stream()
          .filter(row -> row.log().equals(log) && crash.of(row))
          .findFirst()
          .map(this::lost)
          .orElse("-");
    }

    private String lost(CrashRow row) {
      return row.hasVerdict() ? LossLabels.lost(row) : footnotes.notAvailable(row.reason());
    }

    private List<String> lines(Grid grid) {
      List<String> lines = new ArrayList<>();
      grid.head().forEach(line -> lines.add(style.strong("  " + line)));
      List<String> body = grid.body();
      Guarantee before = null;
      for (int i = 0; i < logs.size(); i++) {
        CrashedLog log = logs.get(i);
        if (log.guarantee() != before) {
          lines.add(
              style.faint(
                  "  " + style.rule("must survive " + log.guarantee().label(), grid.length())));
          before = log.guarantee();
        }
        boolean broken = rows.stream().anyMatch(row -> row.log().equals(log) && row.broken());
        lines.add(broken ? style.warning("x " + body.get(i)) : "  " + body.get(i));
      }
      lines.add(style.faint("  " + style.rule(grid.length())));
      body.subList(logs.size(), body.size()).forEach(line -> lines.add(style.faint("  " + line)));
      return lines;
    }
  }
}
