package org.ackmark.bench.machine.probe;

import java.io.IOException;
import org.ackmark.bench.scenario.Bursts;

/**
 * The times of the steps of one writer in one {@link MixedSlice}, since its start. A period that is
 * longer than a paced slice is shortened to it. Not thread-safe.
 */
final class StepSchedule {
  private static final double SECOND_NS = 1e9;

  /** The syncs of a timer fall at this share of its period, so that the others see them end. */
  private static final double SYNC_PHASE = 0.75;

  private static final int OVERDUE_PARTS = 1_000;

  final StreamWriter writer;
  private final Bursts bursts; // null for none
  private final double rateFactor; // of shortened bursts
  private final double periodNs;
  private final double firstNs;
  private final boolean syncsAfterBursts;
  private final long syncPeriodNs; // 0 for no timer
  private final long upkeepBeforeNs;
  private long steps;
  private long endNs; // before the last sync of a stream that is not synced at each step

  /** An unpaced schedule is even, and has no rare syncs. */
  StepSchedule(StreamWriter writer, boolean paced, double phase, long durationNs) {
    WriteStream stream = writer.stream();
    Bursts whole = paced ? stream.variation().bursts() : null;
    long roundsNs = paced ? stream.variation().syncPeriodNs() : 0;
    this.writer = writer;
    this.bursts = whole == null ? null : whole.shortenedTo(durationNs);
    this.rateFactor = whole == null ? 1 : whole.rateFactor(bursts);
    this.periodNs = SECOND_NS * stream.threads() / stream.stepsPerSecond() / rateFactor;
    this.firstNs = phase * Math.min(periodNs, (double) durationNs);
    this.syncsAfterBursts = whole != null && roundsNs > 0;
    this.syncPeriodNs =
        syncsAfterBursts && 2 * roundsNs > whole.periodNs() ? 0 : Math.min(roundsNs, durationNs);
    this.upkeepBeforeNs = paced && stream.synced() ? writer.upkeepNs() : Long.MAX_VALUE;
  }

  private double evenNs(long step) {
    return firstNs + step * periodNs;
  }

  private double dueNs(long step) {
    return bursts == null ? evenNs(step) : bursts.timeOf(evenNs(step));
  }

  double dueNs() {
    return dueNs(steps) + upkeepNs();
  }

  private long upkeepNs() {
    return Math.max(0, writer.upkeepNs() - upkeepBeforeNs);
  }

  boolean hasBegun() {
    return steps > 0;
  }

  /** Counts a step, and makes the rare sync that follows it, if one does. */
  void advance() throws IOException, UnavailableException {
    steps++;
    if (syncsAfterBursts
        && bursts.endedBefore(evenNs(steps)) > bursts.endedBefore(evenNs(steps - 1))) {
      writer.startAgain();
    } else if (syncPeriodNs > 0 && ticksBefore(dueNs(steps)) > ticksBefore(dueNs(steps - 1))) {
      writer.endRound();
    }
  }

  private long ticksBefore(double ns) {
    return (long) Math.floor(ns / syncPeriodNs - SYNC_PHASE);
  }

  void endedAt(long ns) {
    endNs = ns;
  }

  /** Records the steps that were due before the end and never began, with their wait so far. */
  void recordOverdue(long sliceEndNs) {
    long ownNs = Math.max(0, sliceEndNs - upkeepNs());
    long due =
        (long) Math.ceil(((bursts == null ? ownNs : bursts.evenOf(ownNs)) - firstNs) / periodNs);
    long each = Math.ceilDiv(Math.max(1, due - steps), OVERDUE_PARTS);
    for (long step = steps; step < due; step += each) {
      writer
          .responses()
          .record(Math.max(0, endNs - upkeepNs() - (long) dueNs(step)), Math.min(each, due - step));
    }
  }

  /** Returns the time of the workload that its steps stand for. */
  double doneNs() {
    return steps * periodNs;
  }

  /** Returns the rate of a paced schedule, which is the stream's unless it fell behind. */
  double stepsPerSecond() {
    long ownNs = Math.max(0, endNs - upkeepNs());
    double dueNs = bursts == null ? ownNs : bursts.evenOf(ownNs);
    return steps * SECOND_NS / Math.max(dueNs, doneNs()) / rateFactor;
  }
}
