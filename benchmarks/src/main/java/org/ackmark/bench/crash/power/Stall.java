package org.ackmark.bench.crash.power;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.crash.lab.RunningProgram;
import org.ackmark.results.model.Quantities;

/**
 * An injected disk fault that blocks all writes and flushes for a while, and then completes them.
 *
 * <p>A faulty program may time out during the stall and acknowledge its write anyway. That bug
 * would go unnoticed, because the write eventually completes. The test therefore also simulates a
 * machine reset at the last moment of the stall.
 */
final class Stall implements DiskFault {
  private final long number;
  private final long lastsNs;
  private Recording device;
  private long acknowledged; // before the stall
  private long seen; // guarded by this, as is endNs
  private long endNs;

  /** Creates a stall that begins with the request that has this number, counted from 1. */
  Stall(long number, long lastsNs) {
    this.number = number;
    this.lastsNs = lastsNs;
  }

  @Override
  public void arm(Path volume, Recording device) {
    this.device = device;
    device.pass(_ -> {
      count();
      for (long left = leftNs(); left > 0; left = leftNs()) {
        LockSupport.parkNanos(left);
      }
    });
  }

  private synchronized void count() {
    if (++seen == number) {
      endNs = System.nanoTime() + lastsNs;
    }
  }

  private synchronized boolean hasBegun() {
    return seen >= number;
  }

  private synchronized long leftNs() {
    return hasBegun() ? endNs - System.nanoTime() : 0;
  }

  @Override
  public Phase advance(RunningProgram program) {
    long soFar = program.acknowledged();
    if (!hasBegun()) {
      acknowledged = soFar;
      return Phase.WAITING;
    }
    return leftNs() > 0 ? Phase.STRIKING : Phase.OVER;
  }

  /** Blocks until a stall that has begun is over. */
  @Override
  public void mend() throws InterruptedException {
    for (long left = leftNs(); left > 0; left = leftNs()) {
      Thread.sleep(left / 1_000_000 + 1);
    }
    device.mend();
  }

  @Override
  public Optional<Strike> struck() {
    return hasBegun()
        ? Optional.of(
            new Strike("the device stalled for " + Quantities.exactTime(lastsNs), acknowledged))
        : Optional.empty();
  }

  @Override
  public synchronized List<CrashState> states(BlockTrace trace) {
    return List.of(
        CrashState.at(trace, trace.firstAfter(endNs), CrashState.Shape.KEPT),
        CrashState.atEnd(trace, CrashState.Shape.UNMOUNTED));
  }
}
