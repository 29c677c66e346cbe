package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverGuarantee;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.results.model.Quantities;

/**
 * A control experiment that verifies that disk fault injection works. The experiment runs a
 * deliberately incorrect program, which syncs each record but acknowledges the record even if the
 * sync fails or hangs. This program loses data only if the injected fault takes effect.
 */
final class FaultControl {
  /** A file system hides many failures: it repeats a write, or has a second copy. */
  private static final int MAX_RUNS = 40;

  private static final int OPERATIONS = 8;

  /** Each record has a block of its own, so that no later write repairs it. */
  private static final String DRIVER =
      """
      cd "$2"
      i=0
      put() { printf "%-4095s\\n" "have k$i v" >>log && sync log; }
      case $1 in
        prepare) : >log ;;
        run) while i=$((i + 1)); do echo "begin $i put k$i v"; PUT; echo "ack $i"; done ;;
        check) grep -ao "have k[0-9]* v" log; echo "end $(grep -ac "have k[0-9]* v" log)" ;;
      esac
      """;

  /**
   * Gives up after 200 ms, and leaves the write to finish by itself. One timer decides, because on
   * a busy machine a count of short sleeps would outlast the stall.
   */
  private static final String IMPATIENT =
      "sleep 0.2 & timer=$!; put & while kill -0 $timer && kill -0 $!; do sleep 0.01; done"
          + " 2>/dev/null";

  private FaultControl() {}

  /** Returns the program, in which the shell command {@code put} stores a record with "put". */
  static Driver driver(String put) {
    String command = "sh -c '%s' control".formatted(DRIVER.replace("PUT", put));
    return Driver.of(command, "", DriverGuarantee.POWER, Driver.UNLESS_HUNG)
        .withOperations(OPERATIONS);
  }

  /** Takes the program through faults until it has lost a record. */
  static CrashControl run(
      PowerHarness harness, CrashClass fault, long stallNs, SplittableRandom random)
      throws IOException, InterruptedException {
    boolean stall = fault == CrashClass.STALL;
    DriverRuns runs = DriverRuns.of(driver(stall ? IMPATIENT : "put"), harness);
    CrashTally tally = new CrashTally();
    AtomicInteger losing = new AtomicInteger();
    new DiskFaultTrial(harness, runs, fault, runs.moments(stallNs), random)
        .run(
            tally,
            () -> losing.get() > 0 || tally.tried() >= MAX_RUNS,
            (_, _) -> losing.incrementAndGet());
    return new CrashControl(
        stall ? "a program that does not wait" : "a program that ignores " + error(fault),
        fault,
        harness.testedFs().type().text(),
        "the program loses records",
        "lost records in %s of %s".formatted(losing, Quantities.count(tally.tried(), "state")),
        losing.get() > 0);
  }

  private static String error(CrashClass fault) {
    return fault == CrashClass.FULL ? "ENOSPC" : "EIO";
  }
}
