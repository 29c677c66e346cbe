package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.Parallelism;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * Measures how many acknowledged records a replicated log loses when some of its replicas lose
 * power. The production code runs under load on simulated disks, which discard all unsynced data at
 * the power loss.
 *
 * @param seed determines the crash points and the disk and network delays, but not the thread
 *     scheduling
 * @param timeNs the total time for all test cases. Every case is tested with at least a few power
 *     losses, even if this time is exceeded
 */
public record ReplicaCutLab(long seed, long timeNs) {

  private static final int MIN_CUTS = 4;
  private static final int MAX_CUTS = 100;

  /**
   * A failure to try on a log.
   *
   * @param log a log that the lab {@link #covers}
   * @param failing the numbers of the replicas that lose power; 0 is the leader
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

  /**
   * Runs the control, then cuts the power of the logs in turn. Logs that differ only in where their
   * replicas are share their rows. Blocks meanwhile.
   *
   * @throws IOException if a log fails, or does not start after a cut; names the log and the seed
   */
  public ReplicaLosses measure(List<Case> cases) throws IOException, InterruptedException {
    long endNs = System.nanoTime() + timeNs;
    if (control().broken().isEmpty()) {
      throw new IllegalStateException(
          "control experiment failed: no data loss was detected on disks that ignore syncs");
    }
    Collection<ReplicaTally> tallies = tallies(cases);
    SplittableRandom seeds = new SplittableRandom(seed);
    List<Task> cuts = new ArrayList<>();
    for (int round = 0; round < MAX_CUTS; round++) {
      boolean required = round < MIN_CUTS;
      boolean lagging = round % 2 == 0;
      ThreadKind threads = round / 2 % 2 == 0 ? ThreadKind.CALLBACKS : ThreadKind.VIRTUAL;
      long ofRound = seeds.nextLong();
      for (ReplicaTally tally : tallies) {
        cuts.add(() -> {
          if (required || System.nanoTime() - endNs < 0) {
            tally.cut(ofRound, threads, lagging, false);
          }
        });
      }
    }
    Tasks.forEach(Parallelism.simulated(), cuts, Task::run);
    return new ReplicaLosses(tallies.stream().flatMap(tally -> tally.rows().stream()).toList());
  }

  /** Returns what a synced log loses on disks that ignore syncs. */
  ReplicaLosses control() throws IOException, InterruptedException {
    WalOptions options = WalOptions.of(Variant.GROUP).withPreallocation(Preallocation.APPEND, 0);
    ReplicaTally tally = new ReplicaTally("control", Quorum.majority(3), options);
    tally.add(Set.of(0, 1, 2), Fate.BACK);
    tally.cut(seed, ThreadKind.CALLBACKS, false, true);
    return new ReplicaLosses(tally.rows());
  }

  private static Collection<ReplicaTally> tallies(List<Case> cases) {
    Map<ReplicaLoss.Log, ReplicaTally> tallies = new LinkedHashMap<>();
    for (Case each : cases) {
      LogSpec log = each.log();
      Quorum quorum = log.replication().orElseThrow().quorum();
      ReplicaTally fresh = new ReplicaTally(log.name(), quorum, log.options().orElseThrow());
      tallies.computeIfAbsent(fresh.log(), _ -> fresh).add(each.failing(), each.fate());
    }
    return tallies.values();
  }
}
