package org.ackmark.bench.run;

import java.util.List;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.measure.Worker;

/**
 * The worker JVM that runs JMH for one measurement. JMH either measures inside this worker or forks
 * a new JVM from it.
 *
 * @param jvmArguments additional JVM arguments for the build that is being measured
 * @param forkHeap the heap of the JVM that JMH forks; null if it measures inside the worker
 */
record ArmHost(Worker worker, List<String> jvmArguments, Heap forkHeap) {
  boolean forks() {
    return forkHeap != null;
  }

  /** Returns whether the next observation is the first in its JVM. */
  boolean isFresh() {
    return forks() || !worker.running();
  }
}
