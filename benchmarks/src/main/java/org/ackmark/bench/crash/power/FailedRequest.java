package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.bench.crash.lab.RunningProgram;
import org.ackmark.bench.crash.power.Recording.Request;

/**
 * An injected disk fault that fails a single write or flush with EIO.
 *
 * <p>The kernel may then drop a page that was never synced, or shut down the whole file system.
 * Either reaction loses unsynced data, as a kernel crash does. The tested program therefore only
 * has to meet its durability guarantee for kernel crashes.
 */
final class FailedRequest implements DiskFault {
  private final Request kind;
  private final long number;
  private final AtomicLong seen = new AtomicLong();
  private Recording device;
  private long acknowledged; // before the failure

  /** Creates the failure of the request of this kind that has this number, counted from 1. */
  FailedRequest(Request kind, long number) {
    this.kind = kind;
    this.number = number;
  }

  @Override
  public void arm(Path volume, Recording device) {
    this.device = device;
    device.pass(request -> {
      if (request == kind && seen.incrementAndGet() == number) {
        throw new IOException("injected device failure");
      }
    });
  }

  @Override
  public Phase advance(RunningProgram program) {
    long soFar = program.acknowledged();
    if (seen.get() >= number) {
      return Phase.OVER;
    }
    acknowledged = soFar;
    return Phase.WAITING;
  }

  @Override
  public void mend() {
    device.mend();
  }

  @Override
  public Optional<Strike> struck() {
    return seen.get() < number
        ? Optional.empty()
        : Optional.of(
            new Strike(
                "device %s number %s failed"
                    .formatted(kind.name().toLowerCase(Locale.ROOT), number),
                acknowledged));
  }

  @Override
  public List<CrashState> states(BlockTrace trace) {
    return List.of(CrashState.atEnd(trace, CrashState.Shape.KEPT));
  }
}
