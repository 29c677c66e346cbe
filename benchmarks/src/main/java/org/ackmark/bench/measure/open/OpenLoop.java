package org.ackmark.bench.measure.open;

import java.io.IOException;
import java.util.function.LongSupplier;
import org.ackmark.results.store.latency.LatencyHistogram;

/**
 * Sends records at their scheduled times. A sender that falls behind sends all overdue records
 * immediately, and the schedule never shifts. Not thread-safe; single use.
 */
public final class OpenLoop {
  interface Sender {
    /** Sends a record that is due. May block; the next intended times stay the same. */
    void send(long intendedNs) throws IOException;

    /** Counts a record that was due but is not sent, because the load has ended. */
    void giveUp(long intendedNs);
  }

  private final Ticker ticker;
  private final Sender sender;
  private final LatencyHistogram lateness = new LatencyHistogram();
  private long offered;

  OpenLoop(Ticker ticker, Sender sender) {
    this.ticker = ticker;
    this.sender = sender;
  }

  /**
   * Sends the records that are due from {@code startNs} to an end that may move, but never into the
   * past. Those that are still due {@code timeoutNs} after the end are given up.
   */
  void run(LongSupplier arrivals, long startNs, LongSupplier end, long timeoutNs)
      throws IOException {
    long nextNs = startNs + arrivals.getAsLong();
    for (long endNs = end.getAsLong(); nextNs < endNs; endNs = end.getAsLong()) {
      long nowNs = ticker.nowNs();
      if (nowNs < nextNs) {
        ticker.awaitNs(nextNs);
      } else if (nowNs < endNs + timeoutNs) {
        offered++;
        lateness.record(nowNs - nextNs);
        sender.send(nextNs);
        nextNs = startNs + arrivals.getAsLong();
      } else {
        offered++;
        sender.giveUp(nextNs);
        nextNs = startNs + arrivals.getAsLong();
      }
    }
    ticker.awaitNs(end.getAsLong());
  }

  public long offered() {
    return offered;
  }

  /** Returns how late records were sent. Read it when the load has ended. */
  public LatencyHistogram lateness() {
    return lateness;
  }
}
