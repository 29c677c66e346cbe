package org.ackmark.bench.crash.power;

import java.util.SplittableRandom;
import org.ackmark.bench.crash.power.Recording.Request;
import org.ackmark.results.judge.crash.CrashClass;

/**
 * Chooses a random point at which to inject a disk fault. The range of possible points comes from
 * counting the I/O in an earlier run of the same program without faults. Immutable.
 *
 * <pre>
 * fault      begins                        ends
 * full disk  at the start, with a random   when the program reports an error
 *            amount of space still free
 * full disk  after any acknowledgement     when the program reports an error, or after
 *                                          a timeout of 10 ms, 100 ms or 1 s
 * I/O error  at any write or flush         after that one request
 * stall      at any write or flush         after a few seconds
 * </pre>
 *
 * @param acknowledgements number of acknowledgements in the fault-free run
 * @param writtenBytes the bytes written to the device in the fault-free run; used as an upper bound
 *     on the disk space that the program needs
 * @param stallNs the length of a stall
 */
record FaultTiming(
    long acknowledgements, long writes, long flushes, long writtenBytes, long stallNs) {
  private static final long BLOCK_BYTES = 4096;
  private static final long MAX_LEFT_BYTES = 32 << 20;
  private static final long[] FULL_NS = {10_000_000, 100_000_000, 1_000_000_000};

  /** Returns the moments of the run that has this trace. */
  static FaultTiming of(BlockTrace trace, long acknowledgements, long stallNs) {
    int events = trace.events().size() - 1;
    long writes = trace.writes(0, events).size();
    long bytes = trace.writtenBytes(0, events);
    return new FaultTiming(acknowledgements, writes, events - writes, bytes, stallNs);
  }

  /** Returns the moments of a program that is known to write at least this much. */
  FaultTiming needing(long bytes) {
    return new FaultTiming(
        acknowledgements, writes, flushes, Math.max(writtenBytes, bytes), stallNs);
  }

  DiskFault any(CrashClass fault, SplittableRandom random) {
    return switch (fault) {
      case FULL ->
          acknowledgements < 2 || random.nextInt(3) == 0
              ? FullDisk.atStart(leftBytes(random))
              : FullDisk.after(
                  upTo(acknowledgements - 1, random), FULL_NS[random.nextInt(FULL_NS.length)]);
      case EIO ->
          flushes > 0 && random.nextInt(3) == 0
              ? new FailedRequest(Request.FLUSH, upTo(flushes, random))
              : new FailedRequest(Request.WRITE, upTo(writes, random));
      case STALL -> new Stall(upTo(writes + flushes, random), stallNs);
      case KILL, KERNEL, POWER, SIMULATED -> throw new IllegalArgumentException("fault=" + fault);
    };
  }

  private long leftBytes(SplittableRandom random) {
    long blocks = Math.clamp(writtenBytes, 4 * BLOCK_BYTES, MAX_LEFT_BYTES) / BLOCK_BYTES;
    return (upTo(blocks, random) - 1) * BLOCK_BYTES;
  }

  /**
   * Returns a number from 1 on. Half are early ones, because a start has the most kinds of work.
   */
  private static long upTo(long last, SplittableRandom random) {
    return random.nextBoolean() ? earlyUpTo(last, random) : 1 + random.nextLong(Math.max(1, last));
  }

  /** Returns a number from 1 on, whose logarithm is uniform. */
  private static long earlyUpTo(long last, SplittableRandom random) {
    return (long) Math.pow((double) last + 1, random.nextDouble());
  }
}
