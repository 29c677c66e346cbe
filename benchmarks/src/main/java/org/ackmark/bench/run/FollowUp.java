package org.ackmark.bench.run;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.machine.CompilerTime;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.judge.answer.Answers;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.Sustained;
import org.ackmark.results.judge.tradeoff.Tiebreak;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.RunSections;
import org.ackmark.results.store.RunDirectory;

/**
 * Measures single rows after the blocks, for {@link TiebreakRounds} and {@link SustainedRows}. The
 * methods block. Not thread-safe.
 */
final class FollowUp {
  /** A window is tried so often while the compiler or another program disturbs it. */
  private static final int MAX_ATTEMPTS = 3;

  private static final long COMPILER_POLL_NS = 50_000_000;
  private static final int MAX_COMPILER_POLLS = 40;

  private final RunWindows windows;
  private final Rehearsal rehearsal;

  private final Deadline deadline;
  private final List<Observation> blocks;
  private int number;

  /**
   * The rows that can be measured again, and the recommendations so far.
   *
   * @param rows those of the main table
   * @param unchecked the steps of the run's sweep whose rates are in doubt
   */
  record Standing(List<Tradeoff> rows, List<Tradeoff> unchecked, Answers answers) {}

  FollowUp(RunWindows windows, Rehearsal rehearsal, Deadline deadline, List<Observation> blocks) {

    this.windows = windows;
    this.rehearsal = rehearsal;

    this.deadline = deadline;
    this.blocks = blocks;
    // A resumed run may still measure the blocks that --time has left out.
    int unused =
        blocks.stream().mapToInt(Observation::block).max().orElse(0) + 2 * profile().blocks();
    this.number =
        stored(recording().results()).mapToInt(Observation::block).reduce(unused, Math::max);
  }

  /** Returns the windows that have followed the blocks of a run. */
  static Stream<Observation> stored(RunDirectory run) {
    return Stream.concat(
        Tiebreak.in(run.path()).windows().stream(),
        Sustained.in(run.path()).stream()
            .flatMap(it ->
                Stream.concat(
                    Stream.of(it.window()), it.repeats().stream().map(Sustained.Repeat::window))));
  }

  Recording recording() {
    return windows.recording();
  }

  Profile profile() {
    return windows.profile();
  }

  /** Evaluates all results so far, and waits until that has left this JVM's compiler idle again. */
  Standing standing() throws InterruptedException {
    RunDirectory results = recording().results();
    LossEvidence evidence =
        new LossEvidence(Losses.unknown(), ReplicaLosses.NONE, results.findings());
    // Only the rates matter here, and reading the histograms would take longer than a window.
    PooledTails unread = new PooledTails(results.path(), false);
    RunSections soFar = RunSections.of(recording().run(), blocks, evidence, unread);
    Standing now =
        new Standing(
            sustainable(
                Tradeoffs.main(soFar.tradeoffs()).stream().flatMap(it -> it.rows().stream())),
            sustainable(
                soFar.sweep().stream()
                    .flatMap(sweep -> sweep.panels().stream())
                    .flatMap(Sweep.Panel::steps)
                    .map(Sweep.Step::row)
                    .filter(Tradeoff::unchecked)),
            soFar.answers());
    awaitOwnCompiler();
    return now;
  }

  private List<Tradeoff> sustainable(Stream<Tradeoff> rows) {
    return rows.filter(row -> row.perSecond() != null && profile().limits().sustains(point(row)))
        .toList();
  }

  static void awaitOwnCompiler() throws InterruptedException {
    for (int poll = 0; poll < MAX_COMPILER_POLLS; poll++) {
      CompilerTime before = CompilerTime.ofThisJvm();
      TimeUnit.NANOSECONDS.sleep(COMPILER_POLL_NS);
      if (CompilerTime.ofThisJvm().since(before).runningNs() < COMPILER_POLL_NS / 4) {
        return;
      }
    }
  }

  /** Returns the lengths of a row's windows and of its sustained run. */
  Limits limits(Tradeoff row) {
    return rehearsal.lengthAfter(blocks).of(profile(), point(row));
  }

  /** Returns a block number that no window has yet. */
  int nextNumber() {
    return ++number;
  }

  /** Returns whether a step of this length still fits into {@code --time}. */
  boolean hasTimeFor(double stepNs) {
    return deadline.allows(stepNs);
  }

  /** Returns about how long a window takes, with all that surrounds it. */
  double costNs(Tradeoff row, long windowNs) {
    return windows.cost(point(row)).rehearsedNs((double) windowNs);
  }

  /** Returns a window, which may have failed or be disturbed; empty if there is no time for it. */
  Optional<Observation> measure(Tradeoff row, long windowNs, int block)
      throws IOException, InterruptedException {
    PlannedObservation subject = PlannedObservation.followUp(point(row), block);
    Observation window = null;
    for (int attempt = 0; attempt < MAX_ATTEMPTS && hasTimeFor(costNs(row, windowNs)); attempt++) {
      rehearsal.precede(subject);
      window =
          windows.followUp(
              subject,
              limits(row),
              windowNs,
              row.nearsDiskLimit() && windowNs > profile().limits().timeNs());
      recording().throwIfStopped();
      if (window.status() == Status.FAILED) {
        recording().console().overwrite("");
        recording()
            .console()
            .notes()
            .println(row.title() + " failed when it was measured again: " + window.why());
      }
      if (window.status() == Status.FAILED
          || (Sustained.doubt(window).isEmpty() && (attempt > 0 || !window.cold()))) {
        break;
      }
    }
    return Optional.ofNullable(window);
  }

  Point point(Tradeoff row) {
    return profile().points().stream()
        .filter(it -> PlannedObservation.followUp(it, 0).resultPoint().equals(row.point()))
        .findFirst()
        .orElseThrow();
  }
}
