package org.ackmark.bench.measure;

import java.util.OptionalLong;
import org.ackmark.bench.machine.Usage;
import org.ackmark.bench.machine.UsageCounter;

/**
 * Measures the CPU overhead of the client in a client-server benchmark. The client is this process,
 * and the servers are processes that it started. The overhead is the client's CPU time divided by
 * the total CPU time of client and servers. Immutable.
 *
 * @param own the usage counter for this process alone
 * @param all the usage counter for this process and the servers together
 */
record ClientShare(UsageCounter own, UsageCounter all, Usage ownBefore, Usage allBefore) {
  /** Begins to measure. The servers must be running. */
  static ClientShare fromNow(UsageCounter own) {
    UsageCounter all = own.withDescendants();
    return new ClientShare(own, all, own.read(), all.read());
  }

  /** Returns the share so far; null if it is not known. */
  Double percent() {
    OptionalLong ownNs = own.read().since(ownBefore).cpuNs();
    long allNs = all.read().since(allBefore).cpuNs().orElse(0);
    return ownNs.isPresent() && allNs > 0 ? 100.0 * ownNs.getAsLong() / allNs : null;
  }
}
