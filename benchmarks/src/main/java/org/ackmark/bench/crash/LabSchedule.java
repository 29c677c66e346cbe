package org.ackmark.bench.crash;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;

/**
 * Runs the labs of {@code ackmark crash}. A fixed time is spent in two rounds: the first gives
 * every row what its verdict needs, and the second shares the rest among the rows that have not
 * failed. Not thread-safe; single use.
 */
final class LabSchedule {
  /** A shorter turn is not worth the start of a lab. */
  private static final long MIN_TURN_NS = 1_000_000_000;

  private static final long CONTROL_SECONDS = 10; // roughly, with the start of a lab
  private static final double MARGIN = 1.5;

  private final CrashOptions options;
  private final CrashNotes notes;
  private final LongSupplier clockNs;
  private final List<LabWork<?>> waiting = new ArrayList<>(); // for the second round

  LabSchedule(CrashOptions options, CrashNotes notes, LongSupplier clockNs) {
    this.options = options;
    this.notes = notes;
    this.clockNs = clockNs;
  }

  /** Adds the rows that the notes lack. Blocks until all labs are done, or the time is up. */
  void run(List<LabWork<?>> labs) throws IOException, InterruptedException {
    long startNs = clockNs.getAsLong();
    long timeNs = options.timeNs().orElse(Long.MAX_VALUE);
    LongSupplier tookNs = () -> clockNs.getAsLong() - startNs;
    BooleanSupplier timeIsUp = () -> tookNs.getAsLong() >= timeNs;
    for (LabWork<?> lab : labs) {
      LabWork<?> work = withoutFailedLogs(lab.missingFrom(notes.rows()));
      waiting.add(work);
      work.run(options.seed(), options.budget(work.kind()).until(timeIsUp), notes);
    }
    if (options.timeNs().isPresent()) {
      String remedy = "use --time %sm".formatted(minutesNeeded(labs, tookNs.getAsLong(), timeNs));
      waiting.forEach(
          work -> work.missingFrom(notes.rows()).withholdPasses(StateBudget.OUT_OF_TIME, notes));
      // A resumed run has spent the shares of the rows that it keeps.
      long ownNs = share(timeNs, seconds(waiting), seconds(labs));
      spread(() -> ownNs - tookNs.getAsLong());
      notes.rows().forEach(row -> advise(row, remedy));
      notes.confirm();
    }
  }

  /** A third-party log takes long to test, and its author is waiting for the first failure. */
  private LabWork<?> withoutFailedLogs(LabWork<?> work) {
    Predicate<Lab.Subject> failed =
        subject ->
            notes.scope.failsFast()
                && options.fileSystems().isEmpty()
                && subject instanceof TestedLog log
                && !log.isOurs()
                && notes.rows().stream().anyMatch(row -> row.fails() && work.isOf(subject, row));
    for (Lab.Subject each : work.only(failed).subjects()) {
      notes.begin(
          "skipping %s for %s, which has already failed"
              .formatted(work.fileSystem(), each.label()));
    }
    return work.only(failed.negate());
  }

  /** Runs the labs backwards, because the first ones stop most punctually. */
  private void spread(LongSupplier leftNs) throws IOException, InterruptedException {
    notes.beginSecondRound();
    waiting.replaceAll(this::worthMore);
    long seed = new SplittableRandom(options.seed()).nextLong();
    while (!waiting.isEmpty()) {
      LabWork<?> work = waiting.getLast();
      long turnNs =
          share(leftNs.getAsLong(), work.secondsForVerdicts(), seconds(waiting))
              / turns(work.kind(), work.subjects());
      if (turnNs >= MIN_TURN_NS) {
        work.run(seed, StateBudget.ofTime(turnNs).until(() -> leftNs.getAsLong() <= 0), notes);
      }
      waiting.removeLast();
    }
  }

  /** Leaves out each subject that has lost too much, even if a delay may be to blame. */
  private LabWork<?> worthMore(LabWork<?> work) {
    List<CrashRow> sound =
        notes.rows().stream()
            .filter(row -> row.outcome() != null)
            .filter(row ->
                row.knownFlaws() != null
                    || !CrashRow.of(row.log(), row.crashClass(), row.fileSystem(), row.outcome())
                        .broken())
            .filter(row ->
                notes.failures().stream().noneMatch(failure -> failure.fails() && failure.of(row)))
            .toList();
    return work.only(subject -> work.isDone(subject, sound));
  }

  /** Returns the rows that have not had their share of a fixed time yet. */
  List<CrashRow> unfinished() {
    return options.timeNs().isEmpty()
        ? List.of()
        : waiting.stream()
            .flatMap(work -> notes.rows().stream().filter(worthMore(work)::makes))
            .toList();
  }

  /** Estimates the time for all verdicts, from the pace at which the first round made rows. */
  private long minutesNeeded(List<LabWork<?>> labs, long tookNs, long timeNs) {
    List<CrashRow> begun = notes.rows().stream().filter(row -> row.outcome() != null).toList();
    List<CrashRow> finished = begun.stream().filter(row -> lackOfTime(row).isEmpty()).toList();
    long done = (secondsFor(begun) + secondsFor(finished)) / 2;
    double slowness = Math.max(1, tookNs / 1e9 / Math.max(CONTROL_SECONDS, done));
    double seconds = slowness * labs.stream().mapToLong(LabSchedule::withControls).sum();
    return (long) Math.ceil(MARGIN * Math.max(seconds, timeNs / 1e9) / 60);
  }

  private long secondsFor(List<CrashRow> rows) {
    return waiting.stream()
        .mapToLong(work -> withControls(work.only(each -> work.isDone(each, rows))))
        .sum();
  }

  private static long withControls(LabWork<?> work) {
    return work.subjects().isEmpty() ? 0 : CONTROL_SECONDS + work.secondsForVerdicts();
  }

  /** Returns the gap of a row that more time would close. */
  private static Optional<Gap> lackOfTime(CrashRow row) {
    return row.judged() instanceof Verdict.NotJudged(Gap gap)
            && (row.hasVerdict()
                || gap.equals(StateBudget.OUT_OF_TIME)
                || gap.equals(StateBudget.NO_STATE))
        ? Optional.of(gap)
        : Optional.empty();
  }

  private void advise(CrashRow row, String remedy) {
    lackOfTime(row)
        .map(gap -> new Gap(gap.reason(), remedy))
        .map(gap ->
            row.outcome() == null
                ? CrashRow.skipped(row.log(), row.crashClass(), row.fileSystem(), gap)
                : row.notJudged(gap))
        .ifPresent(notes::add);
  }

  /** Returns how often a lab spends its budget: all logs are killed together. */
  static int turns(CrashClass kind, List<?> subjects) {
    return kind == CrashClass.KILL ? 1 : Math.max(1, subjects.size());
  }

  static long share(long timeNs, long part, long whole) {
    return Math.round((double) timeNs * part / Math.max(1, whole));
  }

  private static long seconds(List<LabWork<?>> labs) {
    return labs.stream().mapToLong(LabWork::secondsForVerdicts).sum();
  }
}
