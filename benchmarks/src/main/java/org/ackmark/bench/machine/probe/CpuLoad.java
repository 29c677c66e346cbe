package org.ackmark.bench.machine.probe;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.machine.BusyCpus;
import org.ackmark.bench.machine.TimerSlack;
import org.ackmark.bench.process.HelperThread;

/**
 * Keeps the machine's CPUs busy for a share of the time, counting what all other work uses. A
 * thread that returns from a sync then waits for a CPU now and then, as in a busy server.
 * Thread-safe.
 */
public final class CpuLoad implements AutoCloseable {
  /** With more, the imitation itself would starve. */
  public static final int MAX_PERCENT = 90;

  /**
   * The mean length of a piece of work, which sets the length of those waits. It was fitted to
   * traces of PostgreSQL and Redis on two CPUs.
   */
  private static final double WORK_NS = 250_000;

  private static final int THREADS_PER_CPU = 2;
  private static final long CONTROL_NS = 250_000_000;
  private static final double GAIN = 0.5;
  private static final double MIN_DUTY = 0.005;

  private final List<HelperThread> threads = new ArrayList<>();
  private volatile double duty; // the share of its time in which each thread works

  private CpuLoad() {}

  /** Starts the load; empty for 0 %, or if {@link BusyCpus} can't measure it here. */
  public static Optional<CpuLoad> start(int percent) {
    return BusyCpus.fromNow()
        .filter(_ -> percent > 0)
        .map(meter -> {
          CpuLoad load = new CpuLoad();
          load.duty = percent / 100.0 / THREADS_PER_CPU / 2; // as if other work made half of it
          load.threads.add(
              new HelperThread("ackmark-cpu-control", self -> load.control(self, meter, percent))
                  .start());
          for (int i = 0; i < THREADS_PER_CPU * Runtime.getRuntime().availableProcessors(); i++) {
            load.threads.add(new HelperThread("ackmark-cpu-load", load::work).start());
          }
          return load;
        });
  }

  private void control(HelperThread self, BusyCpus meter, int percent) {
    while (!self.stopped()) {
      LockSupport.parkNanos(CONTROL_NS);
      meter.takePercent().ifPresent(busy -> adjust(percent - busy));
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread writes it
  private void adjust(double missingPercent) {
    duty = Math.clamp(duty + GAIN * missingPercent / 100 / THREADS_PER_CPU, 0, 0.9);
  }

  private void work(HelperThread self) {
    TimerSlack.shorten();
    SplittableRandom random = new SplittableRandom();
    while (!self.stopped()) {
      double share = duty;
      if (share < MIN_DUTY) {
        LockSupport.parkNanos(CONTROL_NS / 4);
        continue;
      }
      long endNs = System.nanoTime() + (long) (random.nextExponential() * WORK_NS);
      while (System.nanoTime() < endNs) {} // no hint to spin: a hypervisor would take the CPU away
      LockSupport.parkNanos((long) (random.nextExponential() * WORK_NS * (1 - share) / share));
    }
  }

  @Override
  public void close() {
    threads.forEach(HelperThread::stop);
  }
}
