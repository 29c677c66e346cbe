package org.ackmark.bench.replicas.spec;

import org.ackmark.bench.input.Label;

/**
 * Specifies where replicas run: all in one process, in separate processes, in separate network
 * namespaces, or on separate hosts.
 */
public enum Placement implements Label {
  /** All in the writing process, connected by queues, which leaves out the cost of sockets. */
  ONE_PROCESS,
  /**
   * All in the writing process, which compiles their code only once, connected by TCP over
   * loopback.
   */
  LOOPBACK,
  /** Each in its own process on this machine, connected by TCP over loopback. */
  PROCESSES,
  /**
   * Each but the first in its own process and network namespace on this machine, connected by TCP
   * over virtual interfaces.
   */
  NAMESPACES,
  /** All but the first are nodes that were started separately, on other hosts or on this one. */
  HOSTS;

  /** Where replicas run in every command, unless the user places them. */
  public static final Placement DEFAULT = LOOPBACK;

  /** Returns whether all replicas run in the writing process. */
  public boolean sharesJvm() {
    return this == ONE_PROCESS || this == LOOPBACK;
  }
}
