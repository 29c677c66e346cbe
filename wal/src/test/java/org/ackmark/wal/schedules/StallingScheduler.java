package org.ackmark.wal.schedules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.pastalab.fray.core.RunContext;
import org.pastalab.fray.core.ThreadContext;
import org.pastalab.fray.core.concurrency.operations.LockBlocked;
import org.pastalab.fray.core.controllers.TimeController;
import org.pastalab.fray.core.delegates.RuntimeDelegate;
import org.pastalab.fray.core.randomness.ControlledRandom;
import org.pastalab.fray.core.randomness.Randomness;
import org.pastalab.fray.core.scheduler.Scheduler;

/**
 * Lets a thread run on, and now and then stalls it until the others sleep or spin. That is what a
 * sleep at a suspicious line does, at every line. Fray's own schedulers change threads at almost
 * every step, which takes much longer and seldom keeps a narrow window open.
 *
 * <p>Only the steps that {@link Hooks} reports draw random numbers and move the clock. The JDK
 * takes more steps when it does something for the first time, and a seed must not depend on that.
 */
public final class StallingScheduler extends Scheduler {
  private static final int[] STEPS_BETWEEN_STALLS = {15, 30, 30, 80};

  /** A state that is half changed lies between two writes. */
  private static final int AFTER_WRITE_WEIGHT = 4;

  /** Then another thread runs, for which this one may be spinning. */
  private static final int SLICE_STEPS = 400;

  private static final int DEVICE_STALLS_ONCE_OF = 4;
  private static final int SPINS_PER_STALL = 12;
  private static final int LONG_STALL_ONCE_OF = 10;

  private static final long STEP_NS = 1_000;
  private static final long SPIN_NS = 100_000;
  private static final long LONG_STALL_NS = 3_000_000;
  private static final long MILLISECOND_NS = 1_000_000;

  private static StallingScheduler present; // null before the first schedule

  private enum Wish {
    RUN_ON,
    STALL,
    YIELD
  }

  private final SplittableRandom random;
  private final int stepsBetweenStalls;
  private final List<ThreadContext> stalled = new ArrayList<>(); // the latest last
  private final List<ThreadContext> candidates = new ArrayList<>();
  private final byte[] visits = new byte[1 << 16]; // by the last two places
  private ThreadContext running;
  private Wish wish = Wish.RUN_ON;
  private int lastPlace;
  private boolean afterWrite;
  private int sliceSteps;
  private RunContext fray;
  private TimeController clock;
  private long nowNs;
  private long switches;
  private long trace;

  StallingScheduler(long seed) {
    super(fewSpuriousWakeUps(seed));
    this.random = new SplittableRandom(seed);
    this.stepsBetweenStalls = STEPS_BETWEEN_STALLS[random.nextInt(STEPS_BETWEEN_STALLS.length)];
  }

  /** Fray ends a park at once for each even number, and that would hide half the lost wake-ups. */
  private static Randomness fewSpuriousWakeUps(long seed) {
    SplittableRandom random = new SplittableRandom(~seed);
    Random mostlyOdd =
        new Random() {
          @Override
          public int nextInt(int bound) {
            int number = random.nextInt(bound - 1);
            return random.nextInt(8) == 0 ? number : number | 1;
          }
        };
    return new ControlledRandom(new ArrayList<>(), new ArrayList<>(), mostlyOdd);
  }

  /** Must be called on the schedule's first thread. */
  void begin() {
    fray = ((RuntimeDelegate) org.pastalab.fray.runtime.Runtime.LOCK_DELEGATE).getContext();
    clock = fray.getTimeController();
    nowNs = clock.getNanoTime() / MILLISECOND_NS * MILLISECOND_NS;
    present = this;
  }

  /** Called before a thread reads what threads share; {@code place} stands for the line of code. */
  public static void read(int place) {
    if (present != null) {
      present.stepAt(place);
    }
  }

  /** Called before a thread may change what threads share. */
  public static void write(int place) {
    if (present != null) {
      present.stepAt(place);
      present.afterWrite = true;
    }
  }

  /** Called before a thread yields or sleeps briefly, as it does in a loop. */
  public static void spin() {
    if (present != null) {
      present.pass(SPIN_NS);
      present.ask(Wish.YIELD);
    }
  }

  /**
   * In place of {@link LockSupport#unpark}. Fray drops the permit of a thread that waits for a
   * monitor; the JVM keeps it for the next park.
   */
  public static void unpark(Thread thread) {
    ThreadContext its =
        present == null ? null : present.fray.getRegisteredThreads().get(thread.threadId());
    if (its != null && its.getPendingOperation() instanceof LockBlocked) {
      its.setUnparkSignaled(true);
    }
    LockSupport.unpark(thread);
  }

  /** Called while the device works, which takes longer than everything else. */
  static void device(boolean slow) {
    if (slow || present.random.nextInt(DEVICE_STALLS_ONCE_OF) == 0) {
      present.stall();
    }
  }

  // A place that is passed again and again stalls ever less, or loops would get all the stalls.
  private void stepAt(int place) {
    pass(STEP_NS);
    int pair = (lastPlace * 31 + place) & (visits.length - 1);
    lastPlace = place;
    int seen = visits[pair];
    visits[pair] = (byte) Math.min(seen + 1, Byte.MAX_VALUE);
    int weight = afterWrite ? AFTER_WRITE_WEIGHT : 1;
    afterWrite = false;
    if (random.nextInt(stepsBetweenStalls * (1 + seen / 4)) < weight) {
      stall();
    } else if (++sliceSteps > SLICE_STEPS) {
      ask(Wish.YIELD);
    }
  }

  private void stall() {
    if (random.nextInt(LONG_STALL_ONCE_OF) == 0) {
      pass(LONG_STALL_NS); // timers of the log end meanwhile
    }
    ask(Wish.STALL);
  }

  // Fray adds whole milliseconds while all threads sleep, and a nanosecond at each of its own
  // steps.
  private void pass(long ns) {
    nowNs += (clock.getNanoTime() - nowNs) / MILLISECOND_NS * MILLISECOND_NS + ns;
    clock.setNanoTime(nowNs);
  }

  private void ask(Wish next) {
    wish = next;
    org.pastalab.fray.runtime.Runtime.onYield(); // calls the next method
  }

  @Override
  public ThreadContext scheduleNextOperation(
      List<ThreadContext> runnable, Collection<ThreadContext> all) {
    if (wish == Wish.RUN_ON && runnable.contains(running)) {
      return running;
    }
    if (wish == Wish.STALL) {
      stalled.add(running);
    }
    running = choose(runnable);
    stalled.remove(running);
    wish = Wish.RUN_ON;
    sliceSteps = 0;
    switches++;
    trace = trace * 31 + running.getIndex();
    return running;
  }

  private ThreadContext choose(List<ThreadContext> runnable) {
    candidates.clear();
    boolean endsStall = wish == Wish.YIELD && random.nextInt(SPINS_PER_STALL) == 0;
    for (ThreadContext thread : runnable) {
      if (!stalled.contains(thread) && !(endsStall && !stalled.isEmpty())) {
        candidates.add(thread);
      }
    }
    if (!candidates.isEmpty()) {
      return candidates.get(random.nextInt(candidates.size()));
    }
    // Mostly the latest, so that the first one stays where it is for all that the others do.
    return random.nextInt(4) == 0 ? stalled.get(random.nextInt(stalled.size())) : stalled.getLast();
  }

  /** How often a thread was chosen so far. */
  long switches() {
    return switches;
  }

  /** A checksum of the order so far. */
  long trace() {
    return trace;
  }

  @Override
  public Scheduler nextIteration(Randomness unused) {
    return this; // each schedule has a scheduler of its own
  }
}
