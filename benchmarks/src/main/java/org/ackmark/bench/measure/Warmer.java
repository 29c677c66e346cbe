package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.bench.subject.LogSpec;
import java.util.concurrent.atomic.AtomicLong;
import java.util.Optional;
import org.ackmark.bench.subject.Logs;
import java.util.Map;
import java.util.List;
import org.ackmark.bench.replicas.Replication;
/**
 * Opens the log of a trial and warms it up. An automatic warm-up has two stages. The first time
 * that a JVM runs a kind of load, small groups make enough commits for the JIT compiler, on a {@link
 * ScratchLog} if there can be one. Then the real load runs on the real log until the compiler
 * rests. For one thread; single use.
 */
final class Warmer {
  /** The share of the warm-up's bytes that is left for its last, metered iteration. */
  static final double LAST_BYTE_SHARE = 0.15;

  private static final double BYTE_SHARE = 1 - LAST_BYTE_SHARE;

  /** The operations that this JVM has completed, by the code that they ran. */
  private static final Map<List<Object>, AtomicLong> COMMITS = new ConcurrentHashMap<>();

  private final Assignment assignment;
  private final TrialRules rules;
  private final Trial.Opener opener;
  private final Load.Kind kind;
  private final Watchdog watchdog;
  private final AtomicLong commits;
  private final boolean cold;
  private final long maxNs;
  private long spentNs;
  private boolean cutShort;

  Warmer(Assignment assignment, TrialRules rules, Trial.Opener opener, Load.Kind kind, Watchdog watchdog) {
    LogSpec log = assignment.log().spec();
    this.assignment = assignment;
    this.rules = rules;
    this.opener = opener;
    this.kind = kind;
    this.watchdog = watchdog;
    List<Object> code = List.of(log.name(), log.replication().map(Replication::protocol), log.replicas() > 1, kind.name());
    this.commits = COMMITS.computeIfAbsent(code, _ -> new AtomicLong());
    this.cold = commits.get() == 0;
    this.maxNs = rules.warmUp().maxNs(log, cold);
  }

  /** Returns the warm log, with its load at rest. */
  LoadedLog open() throws IOException, InterruptedException {
    if (rules.warmUp().automatic() && cold) {
      long startNs = System.nanoTime();
      warmInMemory(startNs + maxNs / 2);
      spentNs = System.nanoTime() - startNs;
    }
    LoadedLog log = open(assignment);
    try {
      long startNs = System.nanoTime();
      warmOnDisk(log, startNs);
      spentNs += System.nanoTime() - startNs;
      return log;
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (log) {
        throw e;
      }
    }
  }

  /** Returns the evidence so far, without the compiler's share. */
  Warmth warmth() {
    return new Warmth(null, spentNs, commits.get(), cutShort);
  }

  /** Counts a metered iteration as part of the warm-up. */
  void add(Sample iteration) {
    spentNs += iteration.work().activeNs();
    cutShort |= rules.compatible() && iteration.endedAtBytes();
  }

  private LoadedLog open(Assignment which) throws IOException, InterruptedException {
    if (Math.max(which.warmUpBytes(), which.bytes()) == Long.MAX_VALUE) {
      System.clearProperty(Logs.EXPECTED_BYTES);
    } else {
      System.setProperty(Logs.EXPECTED_BYTES, Long.toString(which.warmUpBytes() + which.bytes()));
    }
    return LoadedLog.open(which, rules, opener, watchdog, commits);
  }

  private void warmInMemory(long deadlineNs) throws InterruptedException {
    String likelyBytes = System.setProperty(Logs.LIKELY_BYTES, Long.toString(ScratchLog.GROWING_BYTES));
    boolean cleaned = rules.cleans() && assignment.log().foreignLog() == null;
    try {
      boolean done = false;
      while (!done && System.nanoTime() < deadlineNs) {
        Optional<ScratchLog> scratch = ScratchLog.like(assignment, cleaned);
        done = scratch.isEmpty() || warm(scratch.get(), deadlineNs);
      }
    } catch (IOException | RuntimeException e) {
      // tmpfs has no O_DIRECT before Linux 6.6, for example. A fault of the log shows again below.
      System.err.println("warming up on the disk, because in memory it failed: " + e.getMessage());
    } finally {
      System.getProperties().compute(Logs.LIKELY_BYTES, (_, _) -> likelyBytes);
    }
  }

  private boolean warm(ScratchLog scratch, long deadlineNs) throws IOException, InterruptedException {
    try (scratch; LoadedLog log = open(scratch.assignment())) {
      log.use(kind, true);
      return new WarmUpRounds(log).untilWarm(WarmUp.COMMITS, 0, deadlineNs, BYTE_SHARE);
    }
  }

  private void warmOnDisk(LoadedLog log, long startNs) throws IOException, InterruptedException {
    WarmUp warmUp = rules.warmUp();
    WarmUpRounds rounds = new WarmUpRounds(log);
    long minEndNs = startNs - spentNs + warmUp.ns() - warmUp.lastIterationNs();
    if (!warmUp.automatic()) {
      log.use(kind, false);
      cutShort = !rounds.until(minEndNs, BYTE_SHARE);
      return;
    }
    if (cold && commits.get() < WarmUp.COMMITS) {
      log.use(kind, true);
      rounds.untilWarm(WarmUp.COMMITS, 0, startNs - spentNs + maxNs / 3, BYTE_SHARE / 2);
    }
    log.use(kind, false);
    rounds.until(minEndNs, BYTE_SHARE / 2);
    long deadlineNs = startNs + Math.max(maxNs - spentNs, maxNs / 2);
    // Code that waits for the disk has not run in memory, and collects its calls only now.
 long restNs = (cold ? 2 : 1) * WarmUpRounds.REST_NS;
 cutShort = !rounds.untilWarm(0, restNs, deadlineNs, BYTE_SHARE) && log.hasWritten(BYTE_SHARE);
  }
}
