package org.ackmark.quorum.tcp;

import java.util.concurrent.atomic.LongAdder;

/** The request, error and byte counters of a {@link TcpNetwork}. Thread-safe. */
public final class TcpCounters {
  final LongAdder sent = new LongAdder();
  final LongAdder dropped = new LongAdder();
  final LongAdder refused = new LongAdder();
  final LongAdder bytes = new LongAdder();

  TcpCounters() {}

  /** Requests that were passed to a connection. */
  public long sent() {
    return sent.sum();
  }

  /**
   * Requests that were dropped because their peer was not connected or too much data waited for it.
   */
  public long dropped() {
    return dropped.sum();
  }

  /** Connections that were ended because of invalid data. */
  public long refused() {
    return refused.sum();
  }

  /**
   * Bytes that all connections have sent and received, with frames and TLS, but without the headers
   * of TCP and IP.
   */
  public long bytes() {
    return bytes.sum();
  }
}
