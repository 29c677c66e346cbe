package org.ackmark.bench.engine;

import java.io.IOException;
import java.util.List;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.measure.Watchdog;
import org.ackmark.bench.measure.Worker;
import org.ackmark.bench.subject.MeasuredLog;

/**
 * The worker JVM of a window. It measures by itself, unless JMH forks a new JVM from it.
 *
 * @param jvmArguments additional JVM arguments for the build that is being measured
 * @param forkHeap the heap of the JVM that JMH forks; null if it measures inside the worker
 */
public record ArmHost(Worker worker, List<String> jvmArguments, Heap forkHeap) {
  /** Returns a worker that measures by itself. */
  public static ArmHost of(Worker worker) {
    return new ArmHost(worker, List.of(), null);
  }

  /**
   * Sends a request, and blocks until it is answered. A failure is the watchdog's verdict if the
   * log was stuck.
   *
   * @param plannedNs the longest time that the warm-up and the window may take
   */
  Worker.Answer call(Record request, MeasuredLog log, long plannedNs)
      throws IOException, InterruptedException {

    Worker.Answer answer = worker.call(request, plannedNs);
    return answer.failure() == null
        ? answer
        : new Worker.Answer(Watchdog.verdict(log).orElse(answer.failure()), null);
  }

  boolean forks() {
    return forkHeap != null;
  }

  /** Returns whether the next observation is the first in its JVM. */
  public boolean isFresh() {
    return forks() || !worker.running();
  }
}
