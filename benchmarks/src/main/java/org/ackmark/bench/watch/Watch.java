package org.ackmark.bench.watch;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.ackmark.bench.machine.BusyCpus;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.bench.trace.ProgramTrace;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchResult.Ending;
import org.ackmark.results.store.json.Redactor;

/**
 * Traces a process's file I/O for a given duration, or until the process and all its children have
 * exited.
 *
 * @param program the program's name
 * @param interrupted returns true to stop tracing early
 * @param progress receives the elapsed seconds, once per second
 */
record Watch(
    String program, int pid, long timeNs, BooleanSupplier interrupted, LongConsumer progress) {
  private static final long SECOND_NS = 1_000_000_000L;

  /** Left to itself, the JVM would fill its whole heap with old garbage before it collects any. */
  private static final long COLLECT_EVERY_S = 10;

  /** Blocks until the watch has ended. On return, also by an exception, nothing is traced. */
  WatchResult run(Task start, Redactor redactor) throws IOException, InterruptedException {
    CallAggregator ledger = new CallAggregator(redactor);
    WatchResultBuilder.End end;
    try (ProgramTrace trace = ProgramTrace.attach(pid, ledger)) {
      if (!interrupted.getAsBoolean()) {
        start.run();
      }
      Optional<BusyCpus> cpus = BusyCpus.fromNow();
      Ending ending = follow(trace, ledger.startNs);
      Double busyPercent = cpus.flatMap(BusyCpus::takePercent).orElse(null);
      end =
          new WatchResultBuilder.End(
              ending,
              trace.stop(),
              trace.processes(),
              trace.lostEvents(),
              trace.forgottenFiles(),
              busyPercent);
    }
    return new WatchResultBuilder(ledger).result(program, end);
  }

  private Ending follow(ProgramTrace trace, long startNs) throws IOException, InterruptedException {
    long shownSecond = -1;
    while (!interrupted.getAsBoolean()) {
      long passedNs = System.nanoTime() - startNs;
      if (trace.over() || passedNs >= timeNs) {
        return trace.over() ? Ending.PROGRAM_ENDED : Ending.TIME_UP;
      }
      if (passedNs / SECOND_NS > shownSecond) {
        shownSecond = passedNs / SECOND_NS;
        progress.accept(shownSecond);
        if (shownSecond % COLLECT_EVERY_S == COLLECT_EVERY_S - 1) {
          System.gc();
        }
      }
      Thread.sleep(ProgramTrace.POLL_INTERVAL);
      trace.poll();
    }
    return Ending.INTERRUPTED;
  }
}
