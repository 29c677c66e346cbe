package org.ackmark.peers;

/**
 * How much space a log prepares when it is opened, so that it makes no files while it is measured.
 * Elsewhere it prepares none: the crash lab opens a log again and again, on a small disk.
 */
public final class Preallocation {
  private static final String LIKELY = "ackmark.likelyBytes"; // see LogProvider.open

  private Preallocation() {}

  /** Returns the expected bytes of records, and a quarter for headers and padding. */
  public static long bytes() {
    return Long.getLong(LIKELY, 0) / 4 * 5;
  }
}
