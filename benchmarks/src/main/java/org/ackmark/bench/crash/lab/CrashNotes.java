package org.ackmark.bench.crash.lab;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.environment.Kernel;

/**
 * Collects crash test results and forwards progress messages. Each result is complete in itself, so
 * the results collected so far remain usable if the test is interrupted. Thread-safe.
 */
public final class CrashNotes {
  private volatile UnaryOperator<FailingState> completion = UnaryOperator.identity();
  public final CrashScope scope;
  public final FailureGroups groups;
  public final CleanRestarts restarts = new CleanRestarts(this);
  private final Consumer<String> stages;
  private final Consumer<String> details;
  private final List<CrashRow> rows = new ArrayList<>(); // guarded by this, as is all below
  private Runnable onChange = () -> {};
  private final List<CrashRow> unconfirmed = new ArrayList<>();
  private final Map<Cell, CrashTally> tallies = new HashMap<>();
  private boolean secondRound;
  private final List<CrashControl> controls = new ArrayList<>();
  private final List<FailingState> failures = new ArrayList<>();
  private final List<Observation> costs = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> covered = new LinkedHashSet<>();

  private record Cell(String log, CrashClass crashClass, String fileSystem) {}

  /**
   * Creates empty notes.
   *
   * @param stages receives a description when a lab begins a longer step
   * @param details receives the progress of the step, as often as the lab reports it
   */
  public CrashNotes(Consumer<String> stages, Consumer<String> details) {
    this(stages, details, CrashScope.VERDICT);
  }

  public CrashNotes(Consumer<String> stages, Consumer<String> details, CrashScope scope) {
    this.scope = scope;
    this.groups = new FailureGroups(scope.knownFlaws());
    this.stages = stages;
    this.details = details;
  }

  /** Reports that a step begins, with a few words about it. */
  public void begin(String doing) {
    confirm();
    stages.accept(doing);
  }

  /** Reports the progress of a step: {@code group on ext4: 340 states}. */
  public void progress(String soFar) {
    confirm();
    details.accept(soFar);
  }

  /**
   * Marks all rows so far as complete. An interrupted lab adds its last rows and does not call this
   * again.
   */
  public synchronized void confirm() {
    unconfirmed.clear();
  }

  /** Returns the rows that may cover fewer states than planned. */
  public synchronized List<CrashRow> cutShort() {
    return List.copyOf(unconfirmed);
  }

  /** Sets an action to run after each row, which can store the findings so far. */
  public synchronized void onChange(Runnable onChange) {
    this.onChange = onChange;
  }

  /**
   * Begins the round in which labs only add random states: they repeat no controls and no required
   * crashes. Each row therefore inherits the gap of the one that it replaces.
   */
  public synchronized void beginSecondRound() {
    secondRound = true;
  }

  public synchronized boolean isFirstRound() {
    return !secondRound;
  }

  /** Returns the tally for a row: an empty one in the first round, and the same in the second. */
  public synchronized CrashTally tally(CrashedLog log, CrashClass crashClass, String fileSystem) {
    return tallies.compute(
        new Cell(log.variant(), crashClass, fileSystem),
        (_, first) -> secondRound ? Objects.requireNonNull(first) : new CrashTally());
  }

  public synchronized void add(CrashRow found) {
    CrashRow row = scope.withKnownFlaws(found);
    if (secondRound && rows.stream().anyMatch(row::isSameCase)) {
      rows.replaceAll(
          each -> row.isSameCase(each) ? row.lacking(Optional.ofNullable(each.gap())) : each);
    } else {
      rows.add(row);
    }
    unconfirmed.add(row);
    onChange.run();
  }

  /** Gives the reason of a skipped row to the row of the same case, or adds it if there is none. */
  public synchronized void withholdPass(CrashRow skipped) {
    CrashRow found =
        rows.stream()
            .filter(skipped::isSameCase)
            .filter(row -> row.outcome() != null)
            .findFirst()
            .orElse(skipped);
    rows.removeIf(skipped::isSameCase);
    add(found.fails() ? found : found.notJudged(skipped.gap()));
  }

  /** Adds a control experiment. It replaces an earlier one of the same kind. */
  public synchronized void add(CrashControl control) {
    controls.removeIf(before ->
        before.name().equals(control.name())
            && before.crashClass() == control.crashClass()
            && before.fileSystem().equals(control.fileSystem()));
    controls.add(control);
  }

  public synchronized void add(FailingState failure) {
    FailingState completed = completion.apply(failure);
    failures.removeIf(it -> secondRound && it.replay().equals(completed.replay())); // saved anew
    failures.add(completed);
  }

  /** Completes the command of each failure that is added from now on. */
  public void completeCommands(ReplayCommand commands) {
    completion = commands::completed;
  }

  /** Adds a sentence about a danger that no crash state shows, unless it is there already. */
  public synchronized void warn(String warning) {
    warnings.add(warning);
  }

  /** Adds a warning with its first example only. */
  public synchronized void warnOnce(String warning, String example) {
    if (warnings.stream().noneMatch(it -> it.startsWith(warning))) {
      warn(warning + ": " + example);
    }
  }

  /** Adds a phrase for what the test covers, unless it is there already. */
  public synchronized void cover(String phrase) {
    covered.add(phrase);
  }

  /** Adds such a phrase with its first ending only. */
  public synchronized void coverOnce(String start, String ending) {
    if (covered.stream().noneMatch(it -> it.startsWith(start))) {
      cover(start + ending);
    }
  }

  /** Adds the cost of a subject's commits on the real disk. */
  public synchronized void add(Observation cost) {
    costs.add(cost);
    onChange.run();
  }

  public synchronized List<CrashRow> rows() {
    return List.copyOf(rows);
  }

  public synchronized List<CrashControl> controls() {
    return List.copyOf(controls);
  }

  public synchronized List<FailingState> failures() {
    return List.copyOf(failures);
  }

  public synchronized List<String> warnings() {
    return List.copyOf(warnings);
  }

  public synchronized List<String> covered() {
    return List.copyOf(covered);
  }

  /** Returns all findings as the result of a run on this kernel. */
  public synchronized CrashResult result(Run run, Kernel kernel, Instant endedAt) {
    return result(run, kernel, endedAt, rows, failures);
  }

  /** Returns the result without the {@link #cutShort} rows; empty if no other row is left. */
  public synchronized Optional<CrashResult> confirmedResult(
      Run run, Kernel kernel, Instant endedAt) {
    List<CrashRow> confirmed = rows.stream().filter(row -> !unconfirmed.contains(row)).toList();
    List<FailingState> theirs =
        failures.stream().filter(failure -> confirmed.stream().anyMatch(failure::of)).toList();
    return confirmed.isEmpty()
        ? Optional.empty()
        : Optional.of(result(run, kernel, endedAt, confirmed, theirs));
  }

  private CrashResult result(
      Run run,
      Kernel kernel,
      Instant endedAt,
      List<CrashRow> shownRows,
      List<FailingState> shownFailures) {
    String release = kernel.name() + " " + kernel.release();
    return CrashResult.of(
            run, release, endedAt, Parameters.none(), shownRows, controls, shownFailures, costs)
        .with(warnings())
        .withCovered(covered());
  }
}
