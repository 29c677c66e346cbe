package org.ackmark.wal.schedules;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kotlin.Unit;
import org.ackmark.wal.Seeds;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.pastalab.fray.core.TestRunner;
import org.pastalab.fray.core.command.Configuration;
import org.pastalab.fray.core.command.ExecutionInfo;
import org.pastalab.fray.core.command.LambdaExecutor;
import org.pastalab.fray.core.command.NetworkDelegateType;
import org.pastalab.fray.core.command.SystemTimeDelegateType;
import org.pastalab.fray.core.randomness.ControlledRandomProvider;
import org.pastalab.fray.rmi.TestStatusObserver;

/** Runs one schedule after another, in a {@link FrayRuntime}, until one fails or time is up. */
final class Search {
  static final String FOUND = "FOUND";
  static final String NOTHING = "nothing found";

  private static final PrintStream OUT = System.out;

  private Search() {}

  /**
   * Takes a folder for Fray's notes, the first seed, the maximum number of schedules and the
   * maximum number of seconds.
   */
  public static void main(String[] arguments) throws Exception {
    System.setOut(new PrintStream(OutputStream.nullOutputStream())); // Fray's progress screen
    warmUp();
    Path notes = Path.of(arguments[0]);
    long first = Long.parseLong(arguments[1]);
    long end = first + Long.parseLong(arguments[2]);
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[3]));
    long seed = first;
    long switches = 0;
    StallingScheduler last;
    do {
      last = run(seed, seed - first + 1, notes);
      switches += last.switches();
    } while (++seed < end && System.nanoTime() < deadlineNs);
    OUT.printf(
        "%s in schedules=%s switches=%s, last order=%s%n",
        NOTHING, seed - first, switches, Long.toHexString(last.trace()));
  }

  /** Classes and threads that are made at their first use would change the first schedule. */
  private static void warmUp() throws IOException, InterruptedException {
    LogOpener opener = LogOpener.of(WalOptions.of(Variant.GROUP_DIRECT).withSegmentBytes(1 << 16));
    try (LogStore store = LogStore.open(new SimDisk("sim"), opener, StoreOptions.MANUAL)) {
      store.put(Bytes.utf8("key"), Bytes.EMPTY);
      store.snapshot();
    }
  }

  private static StallingScheduler run(long seed, long number, Path notes) {
    SplittableRandom random = new SplittableRandom(Seeds.mix(seed));
    StallingScheduler scheduler = new StallingScheduler(random.nextLong());
    Scenario scenario =
        switch (random.nextInt(10)) {
          case 0 -> new StoreScenario(random);
          case 1 -> new EventLoopScenario(random);
          default -> new LogScenario(random);
        };
    Configuration fray = configuration(scenario, scheduler, notes);
    fray.getTestStatusObservers().add(new Reporter(seed, number, scenario));
    Throwable failure = new TestRunner(fray).run();
    if (failure != null || scheduler.switches() == 0) {
      throw new IllegalStateException("Fray did not run the schedule of seed=" + seed, failure);
    }
    return scheduler;
  }

  private static Configuration configuration(
      Scenario scenario, StallingScheduler scheduler, Path notes) {
    LambdaExecutor executor =
        new LambdaExecutor(() -> {
          scheduler.begin();
          Threads.watched(scenario::run);
          return Unit.INSTANCE;
        });
    return new Configuration(
        new ExecutionInfo(executor, false, false, -1),
        notes,
        /* iterations */ 1,
        /* seconds */ Integer.MAX_VALUE,
        scheduler,
        new ControlledRandomProvider(),
        /* full schedule */ false,
        /* explore */ false,
        /* go on after a bug */ false,
        /* replay */ false,
        /* without Fray */ false,
        /* dummy run */ false,
        NetworkDelegateType.NONE,
        SystemTimeDelegateType.MOCK,
        /* nanoseconds at each step */ 1,
        /* timeouts only when all are blocked */ false,
        /* sleep as yield */ false,
        /* reset the class loader */ false,
        /* redirect the output */ false,
        /* abort threads after main */ false,
        /* hash stack traces */ false,
        /* coverage */ null);
  }

  /** Prints a failure; Fray then ends the JVM with code 1. */
  private record Reporter(long seed, long number, Scenario scenario) implements TestStatusObserver {
    @Override
    public void onReportError(Throwable failure) {
      OUT.printf("%s in schedule %s, -Dschedules.only=%s: %s%n", FOUND, number, seed, scenario);
      failure.printStackTrace(OUT);
      OUT.print(Threads.stacks());
      OUT.flush();
    }

    @Override
    public void onExecutionStart() {}

    @Override
    public void onExecutionDone(Throwable failure) {}

    @Override
    public void saveToReportFolder(Path folder) {}
  }
}
