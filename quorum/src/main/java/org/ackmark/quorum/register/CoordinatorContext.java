package org.ackmark.quorum.register;

import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Timer;

/** The identity, settings, network and timer of a node that coordinates quorum reads and writes. */
record CoordinatorContext(
    NodeId self, RegisterOptions options, Network network, Timer timer, Members members) {

  CoordinatorContext(NodeId self, RegisterOptions options, Network network, Timer timer) {
    this(self, options, network, timer, new Members(self, options, network, timer));
  }

  /** The time by which an operation that begins now must have ended. */
  long deadlineNs() {
    return timer.nowNs() + options.timeout().toNanos();
  }
}
