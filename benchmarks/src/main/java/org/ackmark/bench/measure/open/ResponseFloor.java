package org.ackmark.bench.measure.open;

import java.util.Arrays;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.ackmark.bench.machine.TimerSlack;
import org.ackmark.bench.measure.Shard;

/**
 * Measures the response time that an open loop shows for a log that does no work. What remains is
 * the sender's delay and the waking of one thread, which receives the acknowledgement. A log that
 * answers from a thread of its own can't be told from a faster one below this time.
 */
public final class ResponseFloor {
  private static final long DURATION_NS = 20_000_000;

  /** Lower rates are measured at this one, so that the short time holds enough records. */
  private static final long LOWEST_PER_SECOND = 1_000;

  private final Ticker ticker;
  private final long[] dueNs;
  private final long[] responseNs;
  private volatile int sent;
  private volatile long startNs;

  private ResponseFloor(Ticker ticker, long[] dueNs) {
    this.ticker = ticker;
    this.dueNs = dueNs;
    this.responseNs = new long[dueNs.length];
  }

  /**
   * Returns the median at the rate of an offer. Blocks for about 20 ms. Empty for a closed loop,
   * and for a rate at which threads no longer sleep between records.
   */
  public static OptionalLong medianNs(Ticker ticker, OpenLoad.Offer offer)
      throws InterruptedException {
    if (offer.ratePerSecond() == 0 || offer.ratePerSecond() > OpenLoad.SLEEPING_PER_SECOND) {
      return OptionalLong.empty();
    }
    long perSecond = Math.max(LOWEST_PER_SECOND, offer.ratePerSecond());
    long[] dueNs =
        LongStream.generate(offer.arrival().at(perSecond, offer.seed(), Shard.ONLY))
            .limit(perSecond * DURATION_NS / 1_000_000_000)
            .toArray();
    return OptionalLong.of(new ResponseFloor(ticker, dueNs).measure());
  }

  private long measure() throws InterruptedException {
    Thread.Builder threads = Thread.ofPlatform().daemon().name("ackmark-floor");
    Thread receiver = threads.start(this::receive);
    threads.start(() -> send(receiver)).join();
    receiver.join();
    Arrays.sort(responseNs);
    return responseNs[responseNs.length / 2];
  }

  private void send(Thread receiver) {
    TimerSlack.shorten();
    startNs = ticker.nowNs();
    for (int i = 0; i < dueNs.length; i++) {
      ticker.awaitNs(startNs + dueNs[i]);
      sent = i + 1;
      LockSupport.unpark(receiver);
    }
  }

  private void receive() {
    for (int i = 0; i < dueNs.length; i++) {
      while (sent <= i) {
        ticker.park();
      }
      responseNs[i] = ticker.nowNs() - startNs - dueNs[i];
    }
  }
}
