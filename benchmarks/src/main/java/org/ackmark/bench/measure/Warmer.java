package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Logs;

/**
 * Opens the log under test and runs it until its code is JIT-compiled. Not thread-safe; single use.
 *
 * <p>An automatic warm-up has two phases. The first phase is needed only when a JVM has not yet run
 * this kind of workload. It makes many commits in small batches to trigger compilation, using a
 * temporary in-memory log ({@link ScratchLog}) if possible. The second phase runs the real workload
 * on the log on disk until the compiler is idle.
 *
 * <p>The first phase alternates between the in-memory log and the log on disk. Otherwise the JVM
 * would deoptimise the compiled code the first time that it waits for the disk, and would recompile
 * it only after thousands of further calls.
 *
 * <p>Third-party logs do not alternate, because they might not support two open instances. They
 * finish all in-memory commits before the log on disk is opened.
 */
final class Warmer {

  /** The share of the warm-up's bytes that may be written before its last, metered iteration. */
  private static final double BYTE_SHARE = 0.85;

  /** The turns should reach each recycled segment. Replicas have enough bytes anyway. */
  private static final double SHARE_BEFORE_TURNS = 0.65;

  /** Across a long link, small groups make fewer commits than the real load. */
  private static final long MAX_SMALL_GROUPS_NS = 10_000_000_000L;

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
  private final double byteShare;
  private long spentNs;
  private boolean cutShort;

  Warmer(Assignment assignment, Trial.Opener opener, Load.Kind kind, Watchdog watchdog) {
    LogSpec log = assignment.log().spec();
    this.assignment = assignment;
    this.rules = assignment.rules();
    this.byteShare =
        rules.warmsInTurns() && rules.cleans() && log.replication().isEmpty()
            ? SHARE_BEFORE_TURNS
            : BYTE_SHARE;
    this.opener = opener;
    this.kind = kind;
    this.watchdog = watchdog;
    this.commits = commits(assignment, kind);
    this.cold = commits.get() == 0;
    this.maxNs = rules.warmUp().maxNs(log, cold);
  }

  /** Returns the counter of the operations that have run the same code in this JVM. */
  static AtomicLong commits(Assignment assignment, Load.Kind kind) {
    LogSpec log = assignment.log().spec();
    // Rehearsed logs and loads share their JVM, and nearly all their code.
    List<Object> code =
        List.of(
            assignment.rules().rehearsed() ? "" : log.name() + " " + kind.name(),
            log.replication().map(Replication::protocol),
            log.replicas() > 1);
    return COMMITS.computeIfAbsent(code, _ -> new AtomicLong());
  }

  /** Returns the warm log, with its load idle. */
  LoadedLog open() throws IOException, InterruptedException {
    if (rules.warmUp().automatic() && cold) {
      long startNs = System.nanoTime();
      long endNs = startNs + maxNs / 2;
      inMemory(
          endNs,
          scratch -> {
            // Closing a log must be in the compiler's profiles, or the next closing discards code.
            scratch.run(4 * WarmUpRounds.ROUND_NS, byteShare);
            return isBuiltIn()
                || new WarmUpRounds(scratch)
                    .untilWarm(WarmUp.COMMITS, WarmUpRounds.ROUND_NS, endNs, byteShare);
          });
      spentNs = System.nanoTime() - startNs;
    }
    LoadedLog log = open(assignment);
    try {
      long startNs = System.nanoTime();
      if (!isBuiltIn()) {
        log.commitAlone(kind.threads());
      }
      warmOnDisk(log, startNs);
      spentNs += System.nanoTime() - startNs;
      return log;
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (log) {
        throw e;
      }
    }
  }

  double lastByteShare() {
    return 1 - byteShare;
  }

  /** Returns whether this is the first such load in its JVM. */
  boolean isCold() {
    return cold;
  }

  /** Returns the evidence so far, without the compiler's share. */
  WarmUpStats warmth() {
    return new WarmUpStats(null, spentNs, commits.get(), cutShort, null);
  }

  /** Counts a metered iteration as part of the warm-up. */
  void add(Sample iteration) {
    spentNs += iteration.work().activeNs();
  }

  private LoadedLog open(Assignment which) throws IOException, InterruptedException {
    if (Math.max(which.warmUpBytes(), which.bytes()) == Long.MAX_VALUE) {
      System.clearProperty(Logs.EXPECTED_BYTES);
    } else {
      System.setProperty(Logs.EXPECTED_BYTES, Long.toString(which.warmUpBytes() + which.bytes()));
    }
    if (which.equals(assignment)) {
      return LoadedLog.open(which, opener, usesStore(), watchdog, commits, Integer.MAX_VALUE);
    }
    TrialRules single =
        rules.withScenario(rules.scenario().onShards(1)); // all shards run the same code
    return LoadedLog.open(
        which.withRules(single),
        opener,
        usesStore(),
        watchdog,
        commits,
        ScratchLog.MAX_RECORD_BYTES);
  }

  private boolean usesStore() {
    return kind.name().startsWith("store-");
  }

  private boolean isBuiltIn() {
    return assignment.log().foreignLog() == null;
  }

  /** Work on a scratch log, which returns false if it needs another one. */
  private interface Stage {
    boolean run(LoadedLog scratch) throws IOException, InterruptedException;
  }

  private void inMemory(long deadlineNs, Stage stage) throws InterruptedException {
    if (!isBuiltIn() && usesStore()) {
      return; // it may write a page for each put, and so fill the memory
    }
    String likelyBytes =
        System.setProperty(Logs.LIKELY_BYTES, Long.toString(ScratchLog.GROWING_BYTES));
    boolean cleaned = rules.cleans() && isBuiltIn();
    try {
      boolean done = false;
      while (!done && System.nanoTime() < deadlineNs) {
        Optional<ScratchLog> scratch = ScratchLog.like(assignment, cleaned);
        done = scratch.isEmpty() || run(scratch.get(), stage);
      }
    } catch (IOException | RuntimeException e) {
      // tmpfs has no O_DIRECT before Linux 6.6, for example. A fault of the log shows again below.
      System.err.println(
          "warming up on the disk, because the in-memory warm-up failed: " + e.getMessage());
    } finally {
      System.getProperties().compute(Logs.LIKELY_BYTES, (_, _) -> likelyBytes);
    }
  }

  private boolean run(ScratchLog scratch, Stage stage) throws IOException, InterruptedException {
    try (scratch;
        LoadedLog log = open(scratch.assignment())) {
      log.use(kind, true);
      return stage.run(log);
    }
  }

  private void warmOnDisk(LoadedLog log, long startNs) throws IOException, InterruptedException {
    WarmUp warmUp = rules.warmUp();
    WarmUpRounds rounds = new WarmUpRounds(log);
    long minEndNs = startNs - spentNs + warmUp.ns() - rules.lastIterationNs();
    if (!warmUp.automatic()) {
      log.use(kind, false);
      cutShort = !rounds.until(minEndNs, byteShare);
      return;
    }
    if (cold && isBuiltIn()) {
      long endNs = startNs + maxNs / 2;
      log.use(kind, false);
      inMemory(
          endNs,
          scratch ->
              new WarmUpRounds(scratch, log)
                  .untilWarm(WarmUp.COMMITS, WarmUpRounds.REST_NS, endNs, byteShare));
    }
    if (cold && commits.get() < WarmUp.COMMITS) {
      log.use(kind, true);
      rounds.untilWarm(
          WarmUp.COMMITS,
          WarmUpRounds.REST_NS,
          startNs - spentNs + Math.min(maxNs / 3, MAX_SMALL_GROUPS_NS),
          byteShare / 2);
    }
    log.use(kind, false);
    rounds.until(minEndNs, byteShare / 2);
    long deadlineNs =
        Math.max(startNs - spentNs + maxNs, System.nanoTime() + 2 * WarmUpRounds.REST_NS);
    long restNs = WarmUp.restNs(assignment.log().spec(), cold);
    cutShort = !rounds.untilWarm(0, restNs, deadlineNs, byteShare) && log.hasWritten(byteShare);
  }
}
