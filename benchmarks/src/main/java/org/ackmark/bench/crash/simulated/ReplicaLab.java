package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.crash.lab.Parallelism;
import org.ackmark.bench.crash.simulated.ReplicaTally.Trial;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.results.model.Groups;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * Tests which acknowledged writes a {@link Subject} loses when some of its replicas fail. The
 * production code runs under load on simulated disks.
 *
 * @param seed determines the crash points and the delays, but not the thread scheduling
 */
public record ReplicaLab(long seed) {
  /** Fixed for a store, so that a slow machine gets the same evidence. */
  private static final int STORE_RUNS = Math.ceilDiv(ReplicaLoss.MIN_CUTS, ReplicaLoad.CUTS);

  private static final List<Trial> TRIALS = List.of(Trial.values());
  private static final int MIN_LOG_RUNS = TRIALS.size();
  private static final int MAX_LOG_RUNS = 50;

  /** A control nearly always fails in its first run, but that depends on the scheduler. */
  private static final int MAX_CONTROL_RUNS = 100;

  // On two cores, in a JVM that has not compiled the code.
  private static final long CONTROLS_NS = 2_000_000_000L;
  private static final long REPLICA_NS = 190_000_000;
  private static final long LOG_REPLICA_NS = 70_000_000;

  /**
   * An outage to try on a bare log.
   *
   * @param log a log that the lab {@link #covers}
   * @param failing the replicas that fail; 0 is the leader
   */
  public record Case(LogSpec log, Set<Integer> failing, Fate fate) {
    public Case {
      failing = Set.copyOf(failing);
      if (!covers(log)) {
        throw new IllegalArgumentException(
            "log=" + log.label() + " is not a disk-based replicated log");
      }
    }
  }

  /** Returns whether a log is Ackmark's own replicated log, of a variant that has files. */
  public static boolean covers(LogSpec log) {
    return log.fileMethod().isPresent()
        && log.replication().filter(on -> on.protocol() == Protocol.LOG).isPresent();
  }

  /** Returns about how long {@link #stores} takes. */
  public static long estimateNs(List<LogSpec> logs) {
    int replicas = storesOn(logs).stream().mapToInt(it -> it.quorum().n()).sum();
    return logs.isEmpty() ? 0 : CONTROLS_NS + replicas * REPLICA_NS;
  }

  /** Returns about how long {@link #logs} takes if it is given no time. */
  public static long leastNs(List<Case> cases) {
    return logsOf(cases).stream().mapToInt(it -> it.quorum().n()).sum() * LOG_REPLICA_NS;
  }

  /**
   * Crashes a store on each log, and runs the controls. Blocks meanwhile.
   *
   * @param logs built-in logs with files, alone or as Ackmark's replicated log
   * @throws IOException if a store fails before an outage; names the log and the seed
   */
  public List<ReplicaLoss> stores(List<LogSpec> logs) throws IOException, InterruptedException {
    TestedReplicas async = TestedReplicas.store(LogSpec.of(WalOptions.of(Variant.ASYNC)));
    TestedReplicas limitless =
        async
            .running(Variant.BUFFERED, async.quorum())
            .withOutages(async.outages().stream().filter(async::bounds).toList());
    TestedReplicas hasty =
        TestedReplicas.store(groupOn("log-2-1-2-synced"))
            .running(Variant.GROUP, new Quorum(2, 2, 1, Level.RECEIVED));
    List<Task> controls =
        List.of(
            () -> control(hasty, Trial.BYTES),
            () -> control(limitless, Trial.BYTES),
            () -> control(limitless, Trial.TIME));
    return crash(controls, storesOn(logs), STORE_RUNS, STORE_RUNS, System.nanoTime());
  }

  private static List<TestedReplicas> storesOn(List<LogSpec> logs) {
    return logs.stream().map(TestedReplicas::store).distinct().toList();
  }

  /**
   * Tries the cases, and runs the control. Logs that differ only in where their replicas are share
   * their rows. Blocks meanwhile.
   *
   * @param timeNs the time for all cases. Each is tried a few times, even if that takes longer
   * @throws IOException if a log fails before an outage; names the log and the seed
   */
  public List<ReplicaLoss> logs(List<Case> cases, long timeNs)
      throws IOException, InterruptedException {
    long endNs = System.nanoTime() + timeNs;
    Task control = () -> control(onLyingDisks(), Trial.BYTES_WITHOUT_LAGGARDS);
    return crash(List.of(control), logsOf(cases), MIN_LOG_RUNS, MAX_LOG_RUNS, endNs);
  }

  private static List<TestedReplicas> logsOf(List<Case> cases) {
    return Groups.by(cases, it -> TestedReplicas.log(it.log()).label()).values().stream()
        .map(ReplicaLab::tested)
        .toList();
  }

  private static TestedReplicas tested(List<Case> ofOneLog) {
    TestedReplicas log = TestedReplicas.log(ofOneLog.getFirst().log());
    return log.withOutages(
        ofOneLog.stream()
            .map(it -> new Outage(log.quorum(), it.failing(), it.fate()))
            .distinct()
            .toList());
  }

  /** Returns a synced log on disks that ignore syncs. */
  static TestedReplicas onLyingDisks() {
    TestedReplicas log =
        tested(List.of(new Case(groupOn("log-3-2-2-synced"), Set.of(0, 1, 2), Fate.BACK)));
    return log.withOptions(log.options().withPreallocation(Preallocation.APPEND, 0))
        .withLying(true);
  }

  private static LogSpec groupOn(String replication) {
    return LogSpec.of(WalOptions.of(Variant.GROUP)).on(Replication.labelled(replication));
  }

  /** Each outage must show that a subject promises more than its log does. */
  void control(TestedReplicas unsafe, Trial trial) throws IOException, InterruptedException {
    ReplicaTally tally = new ReplicaTally(unsafe);
    Set<Outage> missed = new HashSet<>(unsafe.outages());
    for (int run = 0; run < MAX_CONTROL_RUNS && !missed.isEmpty(); run++) {
      tally.run(trial, seed + run, /* blocking= */ false).stream()
          .filter(it -> it.lostWrites() > 0 && it.violation() != null)
          .forEach(it -> missed.remove(it.outage()));
    }
    if (!missed.isEmpty()) {
      throw new IllegalStateException(
          "control experiment failed: an unsafe log passed trial=%s outages=%s"
              .formatted(trial, missed));
    }
  }

  List<ReplicaLoss> crash(List<TestedReplicas> all) throws IOException, InterruptedException {
    return crash(List.of(), all, STORE_RUNS, STORE_RUNS, System.nanoTime());
  }

  /**
   * The subjects take turns, so that all get the same share of the time. The controls run beside
   * them, under the same load, and no row is returned if one fails.
   */
  private List<ReplicaLoss> crash(
      List<Task> controls, List<TestedReplicas> all, int minRuns, int maxRuns, long endNs)
      throws IOException, InterruptedException {
    List<ReplicaTally> tallies = all.stream().map(ReplicaTally::new).toList();
    List<Task> runs = new ArrayList<>(controls);
    for (int run = 0; run < maxRuns; run++) {
      int number = run;
      Trial trial = TRIALS.get(run % TRIALS.size());
      for (ReplicaTally tally : tallies) {
        runs.add(() -> {
          if (number < minRuns || System.nanoTime() - endNs < 0) {
            tally.run(trial, seed + number, /* blocking= */ number % 2 == 1);
          }
        });
      }
    }
    Tasks.forEach(Parallelism.replicated(), runs, Task::run);
    return tallies.stream().flatMap(tally -> tally.rows().stream()).toList();
  }
}
