package org.ackmark.bench.jmh;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.ClosedLoop;
import org.ackmark.bench.measure.Load;
import org.ackmark.bench.measure.Trial;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.process.JvmAssignment;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Base class for the benchmarks' JMH state objects. It starts measuring the log under test when JMH
 * begins an iteration, and stops when the iteration ends. A {@link Trial} takes the measurements.
 * The settings come from the {@link Assignment} that was passed to this JVM, or from JMH parameters
 * if JMH was started by hand.
 *
 * <p>An iteration either runs without interruption, or is divided into time slices so that this JVM
 * can take turns with other benchmark JVMs.
 */
class HarnessState {
  private Workspace workspace; // null unless started by hand
  private Path table; // socket of the time slice coordinator; null if there are no turns
  private Trial trial;
  private TimeSliceRunner turns; // null unless the next or current iteration runs in turns
  private boolean snapshots;
  private long snapshotLsn; // when the iteration began
  private boolean warmingUp;
  private boolean forecastIsDue;

  final Assignment assignment(Function<String, Assignment> byHand) throws IOException {
    Optional<Assignment> given = JvmAssignment.given(Assignment.class);
    if (given.isPresent()) {
      return given.get();
    }
    workspace = Workspace.create();
    Assignment assignment = byHand.apply(workspace.path().toString());
    if (assignment.log().spec().hasFiles()) {
      Workspace.requireDisk();
    }
    return assignment;
  }

  /** Returns the assignment with the rules that JMH's options imply, if it was started by hand. */
  private Assignment ruled(Assignment assignment, BenchmarkParams params, boolean store) {
    return workspace == null
        ? assignment
        : assignment.withRules(
            TrialRules.of(params.getWarmup().getCount() == 0 ? WarmUp.NONE : WarmUp.AUTO, !store));
  }

  /** Opens the log or the store that the loop works on, and blocks while it warms up. */
  final void openTrial(BenchmarkParams params, Function<String, Assignment> byHand, ClosedLoop loop)
      throws IOException, InterruptedException {
    boolean store = loop.work().startsWith("store-");
    Assignment assignment = ruled(assignment(byHand), params, store);
    Disks disks = Handicap.GIVEN::disk;
    snapshots = params != null && "1".equals(params.getParam("snapshots"));

    table = assignment.turns() == null ? null : Path.of(assignment.turns());
    TrialRules rules = assignment.rules();
    StoreOptions bounded =
        Sharding.boundedStore(
            rules.scenario().shards(),
            (long) assignment.keys() * assignment.log().recordBytes(),
            rules.roomRecords());
    StoreOptions options = snapshots ? bounded : StoreOptions.MANUAL;
    Trial.Opener opener =
        log -> store ? OpenedLog.store(log, disks, options) : OpenedLog.log(log, disks);
    if (rules.roomRecords() > 0) {
      opener = log -> OpenedLog.coreStore(log, disks, bounded);
      snapshots =
          TrialRules.needsSnapshot(
              assignment.writers(), (long) assignment.keys() * assignment.log().recordBytes());
    }
    trial = Trial.open(assignment, opener, loop);
    // Its messages make the compiler discard code, so it comes as early as warm code allows.
    forecastIsDue = !rules.warmUp().automatic() && !rules.rehearsed();
    if (!forecastIsDue) {
      trial.forecast();
    }
    trial.warmUpReplicas(trial.load());
    if (rules.warmsInTurns()) {
      warmInTurns(rules.warmUp().lastIterationNs());
    } else if (table != null) { // the clock of JMH's warm-up iteration has run out
      trial.measure(trial.load(), rules.warmUp().lastIterationNs(), true);
    }
  }

  /**
   * Waits for the other JVMs, and takes unmeasured turns with them. The kernel may evict the pages
   * of a JVM that waits, so that the one that warmed up last would be the fastest. Also, JMH's
   * other threads sleep during this wait, whereas they spin between iterations.
   */
  private void warmInTurns(long durationNs) throws IOException, InterruptedException {
    trial.begin(durationNs, true);
    try (TimeSliceRunner unmeasured = TimeSliceRunner.join(table)) {
      unmeasured.start(slicesOf(trial.load()));
      unmeasured.awaitLastTurn();
    }
    var _ = trial.finish();
  }

  final Trial trial() {
    return trial;
  }

  final void closeTrial() throws IOException {
    try (Trial _ = trial) {
      trial = null;
    } finally {
      if (workspace != null) {
        workspace.delete();
      }
    }
  }

  final void begin(IterationParams params, Load load) throws IOException, InterruptedException {
    long durationNs = params.getTime().convertTo(TimeUnit.NANOSECONDS);
    warmingUp = params.getType() == IterationType.WARMUP;
    trial.begin(durationNs, warmingUp);
    snapshotLsn = presentSnapshotLsn();
    if (turns == null) {
      trial.resume(load, durationNs);
    } else {
      turns.start(slicesOf(load));
    }
  }

  /** Returns −1 unless the store is Ackmark's and takes snapshots. */
  private long presentSnapshotLsn() {
    return snapshots && trial.target().opened().store() instanceof LogStore store
        ? store.snapshotLsn()
        : -1;
  }

  private TimeSliceRunner.Slices slicesOf(Load load) {
    return new TimeSliceRunner.Slices() {
      @Override
      public void begin() throws IOException, InterruptedException {
        trial.resume(load, TimeSliceCoordinator.SLICE_NS);
      }

      @Override
      public void end() throws IOException, InterruptedException {
        trial.pause(load);
      }
    };
  }

  /**
   * Ends an iteration. JMH's threads have left it, but the load still runs. After the warm-up, this
   * waits for the other JVMs that take turns. It does so here because JMH's clock for an iteration
   * already runs during the next set-up.
   */
  final void end(Load load) throws IOException, InterruptedException {
    trial.restore();
    if (turns == null) {
      trial.pause(load);
    } else {
      turns.close();
      turns = null;
    }
    MeterProfiler.offer(trial.finish());
    if (!warmingUp && snapshotLsn >= 0 && snapshotLsn == presentSnapshotLsn()) {
      trial.leaveRemark("no snapshot fell into the measurement; raise observation.time");
    }
    if (warmingUp && forecastIsDue) {
      trial.forecast();
    }
    if (warmingUp && table != null) {
      turns = TimeSliceRunner.join(table);
    }
  }
}
