package org.ackmark.bench.measure.open;

import java.io.IOException;
import java.util.function.LongSupplier;
import org.ackmark.bench.machine.TimerSlack;
import org.ackmark.bench.measure.Load;
import org.ackmark.bench.measure.Shard;
import org.ackmark.bench.measure.Target;
import org.ackmark.bench.measure.WriterGroup;
import org.ackmark.bench.scenario.Bursts;
import org.ackmark.results.model.ThreadKind;

/**
 * The open-loop load generator of one shard: a dedicated thread sends records at scheduled times.
 */
public final class OpenLoad implements Load {
  /** Records due in the window are still sent for this long after it. */
  private static final long SEND_TIMEOUT_NS = 2_000_000_000;

  /** A rate at which the sender still sleeps between records, but enough are soon sent. */
  static final long SLEEPING_PER_SECOND = 50_000;

  /** Moves no record, but runs the code of bursts in the warm-up. */
  private static final Bursts NO_BURSTS = new Bursts(10_000_000, 5_000_000, 2_000_000, 50);

  /**
   * The records that are offered to a log.
   *
   * @param bound largest number of records in flight
   * @param ratePerSecond 0 for as many as the bound allows, which makes it a closed loop
   * @param bursts null for none; the warm-up has none
   */
  public record Offer(
      ThreadKind threads,
      int bound,
      Arrival arrival,
      long ratePerSecond,
      long seed,
      Bursts bursts) {

    public long drainNs(long windowNs) {
      return bursts == null ? 0 : bursts.drainNs(windowNs);
    }

    public Load.Kind by(Ticker ticker, boolean puts) {
      Offer small =
          new Offer(
              threads,
              Math.min(bound, 4 * FEW_WRITERS),
              arrival,
              SLEEPING_PER_SECOND,
              seed,
              bursts);
      return new Load.Kind() {
        @Override
        public String name() {
          return (puts ? "store-open " : "open ") + threads.label();
        }

        @Override
        public ThreadKind threads() {
          return threads;
        }

        @Override
        public Load on(Target target, WriterGroup group, boolean smallGroups) {
          return new OpenLoad(target, group, smallGroups ? small : Offer.this, ticker);
        }
      };
    }
  }

  private final WriterGroup group;
  private final Offer offer;
  private final Shard shard;
  private final Ticker ticker;
  private final InFlight inFlight;
  private long rounds;
  private boolean measured;
  private OpenLoop loop;
  private Thread sender;
  private long windowNs;

  private OpenLoad(Target target, WriterGroup group, Offer offer, Ticker ticker) {
    this.group = group;
    this.offer = offer;
    this.shard = target.shard();
    this.ticker = ticker;
    this.inFlight = new InFlight(target, group, ticker, offer.threads, shard.share(offer.bound));
  }

  public void beginWarmUp() {
    measured = false;
  }

  /** From now on, the arrivals are those of the seed, and late records are still sent. */
  public void endWarmUp() {
    measured = true;
    // Only now, so that the code for a full list of slow commits was compiled in the warm-up.
    inFlight.slowest().clear();
  }

  @Override
  public void start(long durationNs) {
    start(durationNs, ticker::nowNs);
  }

  /** Starts the sender, which asks for the time at which its schedule begins. That may block. */
  public void start(long durationNs, LongSupplier begin) {
    loop = new OpenLoop(ticker, inFlight);
    long seed = offer.seed + ((long) shard.index() << Integer.SIZE) + (measured ? 0 : ++rounds);
    sender =
        Thread.ofPlatform()
            .daemon()
            .name("ackmark-sender")
            .start(() -> send(durationNs, seed, begin));
  }

  private void send(long durationNs, long seed, LongSupplier begin) {
    try {
      TimerSlack.shorten();
      long startNs = begin.getAsLong();
      LongSupplier arrivals =
          offer.ratePerSecond == 0
              ? () -> ticker.nowNs() - startNs
              : inBursts(offer.arrival.at(offer.ratePerSecond, seed, shard));
      long systemStartNs = System.nanoTime() - (ticker.nowNs() - startNs);
      LongSupplier end =
          () ->
              startNs
                  + Math.max(systemStartNs + durationNs, group.bursts().windowEndNs())
                  - systemStartNs;
      long drainNs = measured ? offer.drainNs(durationNs) : 0;
      inFlight.begin(() -> end.getAsLong() + drainNs, seed);
      loop.run(arrivals, startNs, end, measured ? drainNs + SEND_TIMEOUT_NS : 0);
      windowNs = end.getAsLong() - startNs;
      inFlight.drain();
    } catch (IOException | RuntimeException | Error e) {
      group.fail(e);
    }
    group.busiest().threadEnds();
  }

  private LongSupplier inBursts(LongSupplier even) {
    Bursts bursts = measured ? offer.bursts : NO_BURSTS;
    return offer.bursts == null ? even : () -> (long) bursts.timeOf((double) even.getAsLong());
  }

  @Override
  public void drain() throws InterruptedException {
    sender.join();
  }

  /** Returns the loop of the last start. Read it, like the next, when the load is drained. */
  public OpenLoop loop() {
    return loop;
  }

  /** Returns the length of the last window, which a burst of background I/O may have extended. */
  public long windowNs() {
    return windowNs;
  }

  public InFlight inFlight() {
    return inFlight;
  }

  @Override
  public void close() {
    inFlight.close();
  }
}
