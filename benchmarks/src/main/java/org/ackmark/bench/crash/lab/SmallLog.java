package org.ackmark.bench.crash.lab;

/** The settings with which every crash test opens a built-in log. */
public final class SmallLog {
  private static final long SEGMENT_BYTES = 16 << 10;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int GROUP_BYTES = 1 << 14;

  /** The idle time before a mark. It is short, so that a pause of a few milliseconds causes one. */
  public static final long IDLE_MARK_NS = 1_000_000;

  /** Largest value in a script for such logs; it exceeds their buffer. */
  public static final int LARGE_BYTES = BUFFER_BYTES + (BUFFER_BYTES >> 2);

  private SmallLog() {}

  /** Returns the same log with small files, which reaches more kinds of crashes in a short time. */
  public static TestedLog of(TestedLog subject) {
    return subject.foreignLog() != null
        ? subject
        : TestedLog.of(
            subject
                .options()
                .withSegmentBytes(SEGMENT_BYTES)
                .withBufferBytes(BUFFER_BYTES)
                .withIdleMarkNs(IDLE_MARK_NS)
                .withGroup(
                    GROUP_BYTES,
                    subject.options().groupDelayNs(),
                    subject.options().groupSiblings()));
  }
}
