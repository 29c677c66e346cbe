package org.ackmark.peers;

/**
 * Computes the disk space that a third-party log should preallocate when opened, so that it creates
 * no files during a benchmark. Outside benchmarks the result is 0, because crash tests reopen a log
 * many times on a small disk.
 */
public final class Preallocation {
  private static final String LIKELY = "ackmark.likelyBytes"; // see LogProvider.open

  private Preallocation() {}

  /** Returns the expected bytes of records, and a quarter for headers and padding. */
  public static long bytes() {
    return Long.getLong(LIKELY, 0) / 4 * 5;
  }
}
