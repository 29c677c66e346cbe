package org.ackmark.bench.crash.lab;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.StateVerdict.LostRecords;
import org.ackmark.results.stats.Bisection;

/**
 * Tracks which log records were acknowledged, and when. The recorded time may be later than the
 * actual acknowledgement, but never earlier, because a writer thread reports an acknowledgement
 * after receiving it. A crash test therefore never counts a record as lost unless the record really
 * was acknowledged before the crash. Thread-safe.
 */
public final class AcknowledgedRecords {
  private static final int FIRST_CAPACITY = 1 << 12;

  private final RecordScript script;
  private long firstLsn; // guarded by this, as is all below
  private long ackedLsn;
  private final Map<Long, Long> numberedNs = new HashMap<>(); // by the number of the record
  private long[] ackNs = new long[FIRST_CAPACITY]; // times of firstLsn and the records after it

  /**
   * Creates an empty list for the records after {@code lastLsn}. Earlier records count as
   * acknowledged, because a caller has read them.
   */
  public AcknowledgedRecords(RecordScript script, long lastLsn) {
    this.script = script;
    this.firstLsn = lastLsn + 1;
    this.ackedLsn = lastLsn;
  }

  /**
   * Records an acknowledgement at {@code nowNs}, by {@link System#nanoTime}. It includes all
   * earlier records, unless they are numbered.
   */
  public synchronized void acknowledged(long lsn, long nowNs) {
    if (script.numbered()) {
      numberedNs.putIfAbsent(lsn, nowNs);
    }
    if (lsn <= ackedLsn) {
      return;
    }
    int from = (int) (ackedLsn + 1 - firstLsn);
    int to = Math.toIntExact(lsn + 1 - firstLsn);
    if (to > ackNs.length) {
      ackNs = Arrays.copyOf(ackNs, Math.max(to, 2 * ackNs.length));
    }
    Arrays.fill(ackNs, from, to, nowNs);
    ackedLsn = lsn;
  }

  public synchronized long ackedLsn() {
    return ackedLsn;
  }

  /** Returns the last record that was acknowledged at or before {@code atNs}. */
  public synchronized long ackedLsn(long atNs) {
    int count = (int) (ackedLsn + 1 - firstLsn);
    return firstLsn - 1 + Bisection.first(0, count, i -> ackNs[i] - atNs > 0);
  }

  /**
   * Compares a recovery with the acknowledgements. A log with a fault has no countable loss.
   *
   * @param neededLsn last record acknowledged before the crash
   */
  public synchronized StateVerdict verdict(RecoveryFinding found, long neededLsn, long crashNs) {
    if (!found.valid()) {
      return new StateVerdict(found.after(neededLsn), neededLsn);
    }
    List<Long> lost =
        Stream.concat(
                found.absent().stream(), LongStream.rangeClosed(found.lsn() + 1, neededLsn).boxed())
            .filter(lsn -> !script.numbered() || wasAcknowledged(lsn, crashNs))
            .sorted(Comparator.comparingLong(lsn -> ackNs(lsn) - crashNs))
            .toList();
    if (lost.isEmpty()) {
      return new StateVerdict(found, neededLsn);
    }
    long oldestNs = ackNs(lost.getFirst());
    long bytes = lost.stream().mapToLong(script::recordBytes).sum();
    return new StateVerdict(
        found,
        neededLsn,
        new LostRecords(lost.size(), bytes, ackNs(lost.getLast()) - oldestNs, crashNs - oldestNs),
        new Acknowledgement(lost.getFirst().toString(), oldestNs));
  }

  private boolean wasAcknowledged(long number, long byNs) {
    return number < firstLsn
        ? !script.skipped().contains(number)
        : numberedNs.containsKey(number) && numberedNs.get(number) - byNs <= 0;
  }

  /**
   * Returns when a record was acknowledged. Records from before this list get the time of its first
   * record.
   */
  private long ackNs(long lsn) {
    return numberedNs.getOrDefault(lsn, ackNs[(int) Math.max(0, lsn - firstLsn)]);
  }
}
