package org.ackmark.bench.crash;

import java.util.List;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.input.Label;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;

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
   * Returns roughly how many seconds the verdicts on these subjects take on one file system,
   * without controls. A fixed time is shared in this proportion.
   */
  static long secondsForVerdicts(CrashClass crashClass, List<? extends Lab.Subject> subjects) {
    long ours =
        subjects.stream().filter(each -> each instanceof TestedLog log && log.isOurs()).count();
    long others = subjects.size() - ours;
    return switch (crashClass) {
      case KILL -> 4 * ours + 15 * others;
      case SIMULATED -> 4 * ours;
      case KERNEL, POWER -> 12 * ours + 45 * others;
      case FULL, EIO -> 45L * subjects.size();
      case STALL -> 120L * subjects.size();
    };
  }
}
