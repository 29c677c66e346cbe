package org.ackmark.bench.crash;

import java.util.EnumSet;
import java.util.Set;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.input.Label;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashOutcome;

/**
 * The preset lengths of an {@code ackmark crash} run. Each preset determines how many crashes are
 * tested.
 */
enum CrashExtent implements Label {
  /** A short test that takes minutes. */
  QUICK,
  /** A test that takes a night, to find rare losses. */
  NIGHT;

  private static final long SECOND_NS = 1_000_000_000;

  /**
   * Returns the budget for each log in a crash class, on each real file system.
   *
   * @param logs number of logs; fewer logs are tested longer
   */
  StateBudget budget(CrashClass crashClass, int logs) {
    return switch (this) {
      case QUICK ->
          switch (crashClass) {
            case KILL -> new StateBudget(60, Math.clamp(6L * logs, 8, 25) * SECOND_NS);
            case SIMULATED -> new StateBudget(50_000, Math.clamp(45L / logs, 3, 20) * SECOND_NS);
            case KERNEL, POWER -> new StateBudget(400, Math.clamp(30L / logs, 2, 5) * SECOND_NS);
            case FULL, EIO, STALL ->
                new StateBudget(
                    CrashOutcome.MIN_STATES, Math.clamp(120L / logs, 15, 60) * SECOND_NS);
          };
      case NIGHT ->
          switch (crashClass) {
            case KILL -> StateBudget.ofStates(1_000);
            case SIMULATED -> StateBudget.ofStates(200_000);
            case KERNEL, POWER -> StateBudget.ofStates(5_000);
            case FULL, EIO -> StateBudget.ofStates(300);
            case STALL -> StateBudget.ofStates(100);
          };
    };
  }

  /**
   * Returns the budget if there is a time limit for the whole run. The controls take some
   * additional time.
   *
   * @param fileSystemCount number of real file systems
   * @param classes classes that share the time
   */
  static StateBudget budget(
      CrashClass crashClass, int logs, int fileSystemCount, Set<CrashClass> classes, long totalNs) {
    Set<CrashClass> sharing = EnumSet.noneOf(CrashClass.class);
    sharing.addAll(classes);
    if (sharing.contains(CrashClass.POWER)) {
      sharing.remove(CrashClass.KERNEL); // the same run tests both
    }
    long shares = Math.max(1, sharing.stream().mapToLong(CrashExtent::share).sum());
    long ns = totalNs / shares * share(crashClass);
    long parts =
        switch (crashClass) {
          case KILL -> 1; // all logs are killed together
          case SIMULATED -> logs;
          case KERNEL, POWER, FULL, EIO, STALL -> (long) logs * Math.max(1, fileSystemCount);
        };
    return StateBudget.ofTime(Math.max(1, ns / parts));
  }

  private static long share(CrashClass crashClass) {
    return switch (crashClass) {
      case KILL -> 1;
      case SIMULATED -> 3;
      case KERNEL, POWER, FULL, EIO, STALL -> 4;
    };
  }
}
