package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.crash.lab.RunningProgram;
import org.ackmark.bench.crash.power.DiskFault.Phase;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.model.Quantities;

/**
 * Injects a disk fault while a program runs, clears the fault, and lets the program continue for a
 * few more operations. Not thread-safe; single use.
 */
final class FaultInjection {
  private static final long POLL_INTERVAL_MS = 1;
  private static final long MAX_AFTERWARDS_NS = 2_000_000_000;
  private static final Map<Long, String> ERRORS = Map.of(5L, "EIO", 28L, "ENOSPC", 30L, "EROFS");

  private final DiskFault fault;
  private final int afterwards;
  private boolean complained;
  private long acknowledged;
  private String reaction = "";
  private String failedCall = "";

  /**
   * Creates a fault injection that ends this many operations after the fault, failed ones included.
   */
  FaultInjection(DiskFault fault, int afterwards) {
    this.fault = fault;
    this.afterwards = afterwards;
  }

  /** Sets the fault up, before the program starts in {@code directory}. */
  void arm(Path directory, Recording device) throws IOException, InterruptedException {
    fault.arm(directory.getParent(), device);
  }

  CallGate addTo(CallGate gate) {
    return fault.addTo(gate);
  }

  /** Blocks until the fault is cleared, and the program may be killed. */
  void accompany(RunningProgram program) throws IOException, InterruptedException {
    try {
      while (program.works() && goesOn(program)) {
        Thread.sleep(POLL_INTERVAL_MS);
      }
    } finally {
      fault.mend();
    }
    long enough = program.acknowledged() + program.failed() + afterwards;
    long startNs = System.nanoTime();
    while (fault.struck().isPresent()
        && program.works()
        && program.acknowledged() + program.failed() < enough
        && System.nanoTime() - startNs < MAX_AFTERWARDS_NS) {
      Thread.sleep(POLL_INTERVAL_MS);
    }
  }

  private boolean goesOn(RunningProgram program) throws IOException, InterruptedException {
    Phase phase = fault.advance(program);
    return phase == Phase.STRIKING || phase == Phase.WAITING && !program.hasWorkedEnough();
  }

  /** Records the program's reaction to the fault. Its output must have been read to the end. */
  void ended(RunningProgram program) {
    complained = program.failed() > 0;
    acknowledged = program.acknowledged();
    reaction =
        program
            .lastWords()
            .map(words -> "printed \"" + words + "\"")
            .orElse(complained ? "reported an error" : "reported no error");
  }

  /** Notes the first of the program's calls that the fault made fail. */
  void traced(List<FileCall> calls) {
    failedCall =
        calls.stream()
            .filter(call -> ERRORS.containsKey(-call.result()))
            .findFirst()
            .map(call ->
                "; %s of %s returned %s"
                    .formatted(call.name(), call.path(), ERRORS.get(-call.result())))
            .orElse("");
  }

  /** Returns whether a call of the program was seen to fail, or it has reported an error. */
  boolean wasNoticed() {
    return complained || !failedCall.isEmpty();
  }

  /** Returns which fault triggered when, and what the program did then; empty if none triggered. */
  Optional<String> story(CrashedLog log) {
    return fault
        .struck()
        .map(strike ->
            log.hasCheck()
                ? "%s%s; the command %s".formatted(strike.what(), failedCall, reaction)
                : story(strike));
  }

  private String story(DiskFault.Strike strike) {
    long before = strike.acknowledged(); // another may have been on its way
    return "%s %s%s; the program %s (total acknowledgements: %s)"
        .formatted(
            strike.what(),
            before == 0
                ? "before the first acknowledgement"
                : "after about " + Quantities.count(before, "acknowledgement"),
            failedCall,
            reaction,
            Quantities.number(acknowledged));
  }
}
