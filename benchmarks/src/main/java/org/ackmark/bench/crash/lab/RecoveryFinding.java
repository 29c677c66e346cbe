package org.ackmark.bench.crash.lab;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.ackmark.results.model.Reason;
import org.apache.commons.io.function.IOFunction;

/**
 * The result of recovering a log after a crash and verifying its records against the data written.
 * Lost acknowledged records are counted separately, by {@link StateVerdict}.
 *
 * @param lsn the last LSN of the recovered log. If verification failed, this is an LSN up to which
 *     all records are intact
 * @param detail a description of the failure; empty if there was no failure
 * @param recoveryNs the time taken to open and recover the log
 * @param nextLsn the record with which one replay went on after a hole; null otherwise
 * @param absent the numbered records below {@code lsn} that are missing, which is no fault because
 *     their appends overlapped with later ones
 * @param error the log's own words, if {@code detail} says more; null otherwise
 * @param isOfNextCommit whether the fault showed only after a sound recovery and one more commit
 */
@RecordBuilder
public record RecoveryFinding(
    long lsn,
    ContentFault fault,
    String detail,
    long recoveryNs,
    Long nextLsn,
    List<Long> absent,
    String error,
    boolean ranOutOfMemory,
    boolean isOfNextCommit)
    implements RecoveryFindingBuilder.With {

  public RecoveryFinding {
    absent = List.copyOf(absent);
  }

  public RecoveryFinding(long lsn, ContentFault fault, String detail, long recoveryNs) {
    this(lsn, fault, detail, recoveryNs, null, List.of(), null, false, false);
  }

  public static RecoveryFinding valid(long lsn, long recoveryNs) {
    return new RecoveryFinding(lsn, ContentFault.NONE, "", recoveryNs);
  }

  /** Returns the finding for a log that failed with an error. */
  public static RecoveryFinding refused(String error, long recoveryNs) {
    return new RecoveryFinding(0, ContentFault.REFUSED, error, recoveryNs);
  }

  /**
   * Runs a recovery, which receives its start time. Any error but a wrong record counts as a
   * refusal.
   */
  static RecoveryFinding of(IOFunction<Long, RecoveryFinding> recovery) {
    long startNs = System.nanoTime();
    try {
      return recovery.apply(startNs);
    } catch (OutOfMemoryError e) {
      return refused(
              "the recovery ran out of memory: " + e.getMessage(), System.nanoTime() - startNs)
          .withRanOutOfMemory(true);
    } catch (IOException | RuntimeException | Error e) {
      long recoveryNs = System.nanoTime() - startNs;
      return FaultException.in(e)
          .map(fault -> fault.finding(recoveryNs))
          .orElseGet(() -> refused(Reason.of(e), recoveryNs));
    }
  }

  public boolean valid() {
    return fault == ContentFault.NONE;
  }

  /**
   * Returns this fault as one that showed only after a sound recovery of that duration, and one
   * more commit.
   */
  RecoveryFinding ofNextCommit(long firstNs) {
    String text = "the log recovered, but after one more commit and a clean restart: " + detail;
    return new RecoveryFinding(
        0, fault, text, firstNs, null, List.of(), null, ranOutOfMemory, true);
  }

  public boolean holds(long number) {
    return number <= lsn && !absent.contains(number);
  }

  /** Returns a copy that names files without their directory, which exists only during the test. */
  RecoveryFinding within(Path directory) {
    return withDetail(detail.replace(directory + "/", ""));
  }

  /** Returns a copy that reports a hole, described by {@code detail}. */
  public RecoveryFinding withHole(String detail) {
    return new RecoveryFinding(lsn, ContentFault.HOLE, detail, recoveryNs);
  }

  /**
   * Reclassifies wrong bytes as a torn tail if all records up to {@code acknowledgedLsn} are
   * intact.
   */
  public RecoveryFinding after(long acknowledgedLsn) {
    return fault == ContentFault.WRONG_BYTES && lsn >= acknowledgedLsn
        ? withFault(ContentFault.TORN_TAIL).withNextLsn(null)
        : this;
  }

  /**
   * Reclassifies a gap as a torn tail if all records up to {@code neededLsn} are intact. A journal
   * that stores records by key guarantees no order among unacknowledged ones.
   */
  public RecoveryFinding withGapAfter(long neededLsn) {
    return fault == ContentFault.HOLE && nextLsn != null && lsn >= neededLsn
        ? withFault(ContentFault.TORN_TAIL).withNextLsn(null)
        : this;
  }

  /** Reclassifies a valid log that lacks {@code neededLsn} as one with a hole. */
  public RecoveryFinding reaching(long neededLsn, Supplier<String> detail) {
    return !valid() || holds(neededLsn) ? this : withHole(detail.get());
  }

  /**
   * A defect in the recovered log that no guarantee allows, regardless of what was acknowledged.
   */
  public enum ContentFault {
    /** The log holds a prefix of the script, each record as it was written. */
    NONE,
    /** The log does not open, although only the crash affected its files. */
    REFUSED,
    /** The recovery timed out. */
    LATE,
    /** A record is missing, but later ones exist. */
    HOLE,
    /** A record is in the wrong place: it belongs to another LSN, or had been truncated. */
    PHANTOM,
    /** The log returns bytes that were never written. */
    WRONG_BYTES,
    /**
     * The log returns a partial write, but only after all acknowledged records, which are intact.
     */
    TORN_TAIL
  }
}
