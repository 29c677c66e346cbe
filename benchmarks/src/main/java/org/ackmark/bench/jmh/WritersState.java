package org.ackmark.bench.jmh;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.replicas.Replication;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.Control;
import org.openjdk.jmh.infra.IterationParams;

/** A log or store that all writers share. JMH's threads are the writers. */
@State(Scope.Benchmark)
public abstract class WritersState extends HarnessState {
  /** Label of a variant, or another name if an assignment is given. */
  @Param({"memory", "sync", "group"})
  public String variant;

  /** Size of a record's payload, or of a key's value. */
  @Param("1024")
  public int recordBytes;

  /** Protocol, N, R, W and level, such as log-3-2-2-synced; none for a single log. */
  @Param(Replication.NONE)
  public String replication;

  private IdleThreads rest;

  final void openHarness(BenchmarkParams params, int keys, int getPercent, Opener opener)
      throws Exception {
    openHarness(
        directory ->
            Assignment.byHand(
                variant,
                replication,
                directory,
                recordBytes,
                params.getThreads(),
                keys,
                getPercent,
                0),
        opener);
    rest = new IdleThreads(harness().meter());
  }

  @Setup(Level.Iteration)
  public void begin(IterationParams params) throws Exception {
    begin(params, rest);
  }

  /** Performs the operation once, or rests if the meter is closed. */
  final void once(WriterOperation work, Writer writer, Control control) throws Exception {
    if (harness().meter().open()) {
      work.once(writer);
    } else {
      rest.take(control);
    }
  }

  @TearDown(Level.Iteration)
  public void end() throws Exception {
    end(rest);
  }

  @TearDown(Level.Trial)
  public void close() throws Exception {
    closeHarness();
  }

  /**
   * Lets JMH's threads rest while the meter is closed: because the iteration has reached its size
   * limit before JMH's time is over, or because it is another log's turn.
   */
  private static final class IdleThreads implements ClosedLoad {
    private static final long POLL_INTERVAL_MS =
        50; // many threads must not disturb another log's turn
    private static final long DRAIN_POLL_INTERVAL_NS = 100_000;

    private final Meter meter;
    private final AtomicInteger resting = new AtomicInteger();
    private volatile boolean over;

    IdleThreads(Meter meter) {
      this.meter = meter;
    }

    /** Blocks until the meter is open, or the iteration is over. */
    synchronized void take(Control control) throws InterruptedException {
      over = false;
      resting.incrementAndGet();
      while (!control.stopMeasurement && !meter.open()) {
        wait(POLL_INTERVAL_MS);
      }
      resting.decrementAndGet();
    }

    /** Wakes the threads after the meter was opened. */
    @Override
    public synchronized void start() {
      notifyAll();
    }

    /** Waits until all threads rest, or have left because JMH's time is over. */
    @Override
    public void drain() {
      while (resting.get() < meter.writerCount() && !over) {
        LockSupport.parkNanos(DRAIN_POLL_INTERVAL_NS);
      }
    }

    @Override
    public void leave() {
      over = true;
    }
  }
}
