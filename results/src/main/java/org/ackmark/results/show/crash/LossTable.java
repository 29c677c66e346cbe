package org.ackmark.results.show.crash;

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
import org.ackmark.results.judge.crash.CoverageText;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.crash.WorstLoss;
import org.ackmark.results.model.Mark;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Footnotes;
import org.ackmark.results.text.Tone;

/**
 * Describes crash test results: guarantee violations, each log's measured and allowed data loss,
 * and the control tests that validate the results.
 */
public final class LossTable {
  /** An item of {@link CrashResult#covered()} whose absence the table points out. */
  public static final String TORN_APPEND = "a file that ends within an appended record";

  /** The start of the item for a subject that went on from the files of a crash. */
  public static final String WRITING_AFTER = "writing after ";

  private static final int TERM_WIDTH = 10;
  private static final int INDENT = 4;

  private final CrashResult result;

  private final boolean verbose;
  private final Document text = new Document(INDENT);

  private LossTable(CrashResult result, boolean verbose) {
    this.result = result;
    this.verbose = verbose;
  }

  /** Returns the answer, the violations and the table, with every control test. */
  public static Document document(CrashResult result) {
    return document(result, true);
  }

  /** Like {@link #document(CrashResult)}; only {@code verbose} lists controls that all passed. */
  public static Document document(CrashResult result, boolean verbose) {
    Document text = new Document();
    if (result.rows().isEmpty()) {
      return text.paragraph("No crash tests ran.");
    }
    if (result.answer() != null) {
      text.strong(result.answer().text()).space();
    }
    return text.add(FailureText.document(result)).add(new LossTable(result, verbose).table());
  }

  /** Returns the table of all crashes, with its controls and its legend. */
  public static Document tried(CrashResult result) {
    return new LossTable(result, true).table();
  }

  private Document table() {
    List<String> covered = new ArrayList<>(CoverageText.of(result.rows()).stream().toList());
    // The items do not say to which of several logs they apply.
    boolean listed =
        !result.covered().isEmpty()
            && result.rows().stream().map(CrashRow::log).distinct().count() == 1
            && result.rows().stream().allMatch(row -> row.hasVerdict() && !row.fails());
    if (listed) {
      covered.addAll(result.covered());
    }
    if (!covered.isEmpty()) {
      text.paragraph("Covered: " + String.join("; ", covered) + ".");
      if (listed) {
        text.paragraph("Not covered: " + String.join("; ", notCovered()) + ".");
      }
      text.space();
    }
    if (result.hasCheck()) {
      return text.table(CheckTable.of(result)).apart(controls());
    }
    long states = result.counts(CrashOutcome::statesDistinct).sum();
    text.heading(
        "acknowledged writes lost in a crash · " + Quantities.count(states, "crash state"));
    text.add(new LossGrid(result).document()).apart(controls());
    addLegend();
    return text;
  }

  private List<String> notCovered() {
    List<String> gaps = new ArrayList<>();
    gaps.add("a missing sync of a new file's directory, which a file system can hide");
    if (result.hasCheck()
        && result.covered().stream().noneMatch(it -> it.startsWith(WRITING_AFTER))) {
      gaps.add("running the command again after a crash");
    } else if (!result.covered().contains(TORN_APPEND)) {
      gaps.add(TORN_APPEND + ", since no crash left one (a power loss on ext4 can)");
    }
    return gaps;
  }

  private Document controls() {
    Document lines = new Document(INDENT);
    // Their details would push a cause away, and say nothing about a command.
    boolean brief =
        !verbose
            || result.hasCheck()
            || (result.controls().size() > 1 && result.rows().stream().anyMatch(CrashRow::broken));
    int count = result.controls().size();
    if (brief && count > 0 && result.controls().stream().allMatch(CrashControl::asIntended)) {
      return lines.paragraph(
          "✓ %s had the expected result."
              .formatted(count == 1 ? "The control test" : "All " + count + " control tests"));
    }
    if (count > 0) {
      lines.paragraph("Control tests (cases with a known result):");
    }
    for (CrashControl control : result.controls()) {
      String name = control.name() + " on " + control.fileSystem() + ": " + control.seen();
      if (control.asIntended()) {
        lines.paragraph("✓ " + name);
      } else {
        lines.warning(Mark.FAILED.note(name + ", expected: " + control.intended()));
      }
    }
    return lines;
  }

  private boolean shows(WorstLoss.Kind kind) {
    return result.rows().stream()
        .anyMatch(row -> row.hasVerdict() && WorstLoss.of(row).kind() == kind);
  }

  private void addLegend() {
    text.space().faint("Each cell is the worst of its crash states:");
    define(
        LossLabels.NONE,
        "Every acknowledged record survived, in at least %s states from %s runs."
            .formatted(CrashOutcome.MIN_STATES, CrashOutcome.MIN_RUNS));
    define("a time", "The span from the oldest lost acknowledgement to the newest.");
    if (outcomes().anyMatch(CrashOutcome::lostAWholeRun)) {
      define(LossLabels.ALL_OF_RUN, LossLabels.ALL_OF_RUN_MEANING);
    }
    if (shows(WorstLoss.Kind.UNBOUNDED)) {
      define(LossLabels.UNBOUNDED, "The loss has no limit: a longer run would have lost more.");
    }
    if (shows(WorstLoss.Kind.SCALED_DOWN)) {
      define(
          LossLabels.BOUNDED,
          "The log lost records, but stayed within its byte limit, which the simulation scales"
              + " down. Time is not simulated.");
    }
    if (LossLabels.knownFlaws(result.rows()).isPresent()) {
      define(LossLabels.FLAWED, "The log has known flaws, but no other showed.");
    }
    if (result.rows().stream().anyMatch(CrashRow::fails)) {
      define(LossLabels.BROKEN, "The log lost more than allowed, or did not recover correctly.");
    }
    if (outcomes().anyMatch(outcome -> outcome.lostNothing() && !outcome.isConclusive())) {
      define(LossLabels.TOO_FEW, "Nothing was lost, but too few crashes were tested to be sure.");
    }
    if (!result.costs().isEmpty()) {
      define(
          "p99",
          "The 99th percentile of commit latency on the --dir disk, from the driver's 'begin' line"
              + " to its 'ack' line. It includes the overhead of driver and pipe.");
    }
    define("runs", "The recorded runs that the states come from." + bound());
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

  private void define(String term, String meaning) {
    text.define(Tone.FAINT, term, TERM_WIDTH, meaning);
  }

  /** A grid with a row for each log and a column for each crash, ending in the sample sizes. */
  private static final class LossGrid {
    private final List<CrashRow> rows;
    private final List<Observation> costs;
    private final List<CrashedLog> logs;
    private final List<Crash> crashes;
    private final Footnotes footnotes = new Footnotes();

    private record Crash(CrashClass crashClass, String fileSystem) {
      boolean of(CrashRow row) {
        return crashClass == row.crashClass() && fileSystem.equals(row.fileSystem());
      }
    }

    LossGrid(CrashResult result) {
      this.rows = result.rows();
      this.costs = result.costs();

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

    private record Line(
        String group,
        boolean broken,
        String name,
        String allowed,
        Optional<Observation> cost,
        Function<Crash, String> cell) {
      /** Returns a metric of the commit cost; empty for the lines below the logs. */
      String metric(Function<Observation, String> text) {
        return cost.map(text).orElse("");
      }
    }

    /** Puts as many crashes side by side as fit in a line, and the others below. */
    Document document() {
      List<Line> lines = new ArrayList<>();
      logs.forEach(log ->
          lines.add(
              new Line(
                  "must survive " + log.guarantee().label(),
                  rows.stream().anyMatch(row -> row.log().equals(log) && row.fails()),
                  log.variant(),
                  log.mayLose(CrashClass.POWER).cell(),
                  costs.stream().filter(c -> c.point().variant().equals(log.variant())).findFirst(),
                  crash -> lost(log, crash))));
      lines.add(tried("runs", CrashOutcome::independentRuns));
      lines.add(tried("states", CrashOutcome::statesDistinct));
      Columns<Line> columns = Columns.of(lines).text("variant", Line::name);
      columns
          .text("may lose", Line::allowed)
          .grouped(Line::group)
          .marked(it -> Mark.BROKEN.when(it.broken));
      if (!costs.isEmpty()) {
        columns.number("commits/s", line -> line.metric(this::rate));
        columns.number("p99", line -> line.metric(this::p99));
      }
      int repeated = columns.heads().size();
      crashes.forEach(
          c -> columns.number(c.crashClass.label(), c.fileSystem, line -> line.cell.apply(c)));
      addLate(columns);
      return columns.continued(repeated).apart(footnotes.of(columns));
    }

    /** Adds a column if a recovery timed out, since its data may still be intact. */
    private void addLate(Columns<Line> columns) {
      Map<String, Long> states = new HashMap<>();
      long limitNs = 0;
      for (CrashRow row : rows) {
        if (row.hasVerdict() && row.outcome().lateStarts() > 0) {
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
      return new Line("", false, name, "each", Optional.empty(), crash -> min(crash, count));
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
  }
}
