package org.ackmark.bench.crash.lab;

import java.util.Comparator;
import java.util.List;
import org.ackmark.bench.crash.lab.StateVerdict.LostRecords;

/**
 * The times during a run at which Ackmark was paused or waited for a processor. They never change a
 * measured loss, but they limit what it proves. Immutable.
 *
 * @param intervals the delays, the oldest first
 * @param untimedNs a delay whose time is unknown, such as the pauses of a stepped run
 */
public record Delays(List<Interval> intervals, long untimedNs) {
  public static final Delays NONE = new Delays(List.of(), 0);

  /**
   * A sync and its acknowledgement wait for about this many wake-ups. The sum of all short delays
   * on a busy machine would cast doubt on a loss of any length.
   */
  private static final int WAKE_UPS = 16;

  /** After a long delay, one thread may resume this much later than another. */
  private static final long RESUME_NS = 50_000_000;

  /** One delay, by {@link System#nanoTime}. Stored as JSON in saved crash states. */
  public record Interval(long fromNs, long toNs) {
    private long overlapNs(long startNs, long lengthNs) {
      return Math.min(toNs - startNs, lengthNs) - Math.max(fromNs - startNs, 0);
    }

    private boolean mayHaveHeldUp(long readNs) {
      return readNs - fromNs > 0 && readNs - toNs <= Math.min(toNs - fromNs, RESUME_NS);
    }
  }

  public Delays {
    intervals = List.copyOf(intervals);
  }

  /** Returns how much of a loss's time span the delays may have caused. */
  public long overlapNs(LostRecords loss, long crashNs) {
    return untimedNs
        + intervals.stream()
            .map(delay -> delay.overlapNs(crashNs - loss.ageNs(), loss.windowNs()))
            .filter(ns -> ns > 0)
            .sorted(Comparator.reverseOrder())
            .limit(WAKE_UPS)
            .mapToLong(Long::longValue)
            .sum();
  }

  /**
   * Adds the uncertainty to the verdict on a driver. Its acknowledgements are timed when they are
   * read, so a delay can also shorten a loss: the oldest lost one seems newer than it is, and the
   * newest ones seem to follow the crash.
   *
   * @param acks all acknowledgements of the run, the oldest first
   */
  public StateVerdict qualify(StateVerdict verdict, List<Acknowledgement> acks, long crashNs) {
    LostRecords loss = verdict.loss();
    long oldestNs = crashNs - loss.ageNs();
    long beforeNs = loss.records() == 0 ? 0 : oldestNs - earliestNs(oldestNs);
    long unreadNs =
        acks.stream()
            .filter(ack -> ack.atNs() - crashNs > 0)
            .findFirst()
            .map(ack -> Math.max(0, crashNs - earliestNs(ack.atNs())))
            .orElse(0L);
    long hiddenNs =
        unreadNs > loss.ageNs() // then one delay held up both ends, and must not count twice
            ? Math.max(beforeNs + loss.ageNs(), unreadNs) - loss.windowNs()
            : beforeNs + Math.min(unreadNs, loss.ageNs() - loss.windowNs());
    return verdict.with(new StateVerdict.Uncertainty(overlapNs(loss, crashNs), hiddenNs));
  }

  /** Returns the earliest time at which a line may have been printed. */
  private long earliestNs(long readNs) {
    return intervals.stream()
        .filter(delay -> delay.mayHaveHeldUp(readNs))
        .findFirst()
        .map(Interval::fromNs)
        .orElse(readNs);
  }
}
