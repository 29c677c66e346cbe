package org.ackmark.bench.run;

import java.util.List;
import org.ackmark.bench.measure.Worker;

/**
 * The worker JVM in which JMH runs one measurement, and whether JMH forks a new JVM from there.
 *
 * @param jvmArguments what the arm adds to the arguments of the measuring JVM
 * @param forks whether JMH starts a fresh JVM, or measures in this one
 */
record ArmHost(Worker worker, List<String> jvmArguments, boolean forks) {
  /** Returns whether the next observation is the first in its JVM. */
  boolean isFresh() {
    return forks || !worker.running();
  }
}
