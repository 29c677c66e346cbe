package org.ackmark.bench.measure;

import java.io.IOException;
import org.ackmark.bench.machine.CompilerTime;

/**
 * Warms up a benchmark by running its workload in short rounds until JIT compilation has finished.
 * The writer threads stop and restart between rounds. This is deliberate: their first restart makes
 * the JVM discard compiled code, which must not happen during the measurement.
 *
 * <p>The warm-up waits for an idle compiler rather than for stable throughput, because disk
 * throughput never stabilises. Not thread-safe.
 */
final class WarmUpRounds {
  static final long ROUND_NS = 100_000_000;

  /** The compiler is idle if it stays below these shares of a core for this long under load. */
  static final long REST_NS = 500_000_000;

  private static final int MIN_ALTERNATE_ROUNDS = 25;
  private static final double MAX_RUNNING_CORES = 0.04;
  private static final double MAX_WAITING_CORES = 0.10;

  /** The log under a load, and the clocks; tests replace them. */
  interface Subject {
    /** Runs the load for this long, or until this share of the warm-up's bytes is written. */
    void run(long ns, double byteShare) throws IOException, InterruptedException;

    boolean hasWritten(double byteShare);

    /** Returns the operations of this kind that the JVM has completed. */
    long commits();

    CompilerTime compilerTime() throws InterruptedException;

    /** Blocks while the compiler works, but not beyond the deadline. */
    void awaitCompiler(long deadlineNs) throws InterruptedException;

    long nowNs();

    void sleep(long ns) throws InterruptedException;
  }

  private record Reading(long atNs, CompilerTime compiler) {}

  private final Subject subject;

  private final Subject alternate; // null for none

  WarmUpRounds(Subject subject) {
    this(subject, null);
  }

  /** Creates rounds that alternate with those of another log, while that has half its bytes. */
  WarmUpRounds(Subject subject, Subject alternate) {
    this.alternate = alternate;
    this.subject = subject;
  }

  /** Runs until {@code endNs}, and spreads bytes evenly. Returns whether they were enough. */
  boolean until(long endNs, double byteShare) throws IOException, InterruptedException {
    long startNs = subject.nowNs();
    boolean enough = true;
    for (long nowNs = startNs; nowNs < endNs; nowNs = subject.nowNs()) {
      long roundEndNs = Math.min(endNs, nowNs + ROUND_NS);
      double share = byteShare * (roundEndNs - startNs) / (endNs - startNs);
      if (!subject.hasWritten(share)) {
        subject.run(roundEndNs - nowNs, share);
      }
      enough &= !subject.hasWritten(share);
      subject.sleep(roundEndNs - subject.nowNs());
    }
    return enough;
  }

  /**
   * Runs until the JVM has made this many commits, and the compiler has then rested for {@code
   * restNs}. Returns false if the deadline or the byte limit came first.
   */
  boolean untilWarm(long commits, long restNs, long deadlineNs, double byteShare)
      throws IOException, InterruptedException {
    Reading restingSince = read();
    double alternateShare = 0;
    while (subject.nowNs() < deadlineNs && !subject.hasWritten(byteShare)) {
      if (alternate != null && !alternate.hasWritten(byteShare / 2)) {
        // A fast log may write only a little in each round, so that it takes part in many.
        alternateShare += byteShare / 2 / MIN_ALTERNATE_ROUNDS;
        alternate.run(ROUND_NS, alternateShare);
      }
      // A long rest has longer rounds, in which queues grow as they do in a window.
      subject.run(ROUND_NS * Math.max(1, restNs / REST_NS), byteShare);
      Reading now = read();
      long elapsedNs = now.atNs - restingSince.atNs;
      CompilerTime used = now.compiler.since(restingSince.compiler);
      if (!rests(used, Math.max(elapsedNs, Math.max(restNs, REST_NS)))) {
        // The load goes on, unless it takes the compiler's processor or would use up the bytes.
        if (2 * used.waitingNs() > used.runningNs() || subject.hasWritten(byteShare / 4)) {
          subject.awaitCompiler(deadlineNs);
        }
        restingSince = read();
      } else if (subject.commits() < commits) {
        restingSince = now;
      } else if (elapsedNs >= restNs) {
        return true;
      }
    }
    return false;
  }

  private static boolean rests(CompilerTime used, long elapsedNs) {
    return used.runningNs() <= MAX_RUNNING_CORES * elapsedNs
        && used.waitingNs() <= MAX_WAITING_CORES * elapsedNs;
  }

  private Reading read() throws InterruptedException {
    return new Reading(subject.nowNs(), subject.compilerTime());
  }
}
