package org.ackmark.bench.measure;

import java.util.OptionalLong;
import org.ackmark.bench.machine.Usage;
import org.ackmark.bench.machine.UsageCounter;

/**
 * Measures this client process's share of the CPU time used by the client and the servers that it
 * started. Immutable.
 *
 * @param own counts this process
 * @param all counts the servers too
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
