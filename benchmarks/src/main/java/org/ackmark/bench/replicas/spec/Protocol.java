package org.ackmark.bench.replicas.spec;

import org.ackmark.bench.input.Label;

/** The replication protocols that can be measured. */
public enum Protocol implements Label {
  /**
   * A replicated log with a fixed leader. It supports every workload that a single log supports.
   */
  LOG,
  /** Registers by multi-writer ABD: linearizable per key, two rounds. */
  ABD,
  /** Registers by last writer wins: one round, unsafe while clocks differ; reads repair first. */
  LWW,
  /** A store over Apache Ratis: an elected leader, a majority, and a log of Ratis' own. */
  RATIS,
  /** The servers of etcd, each in its own process, with the writers as their client. */
  ETCD;

  /** Returns whether replicas use a third-party log instead of an Ackmark log variant. */
  public boolean isEngine() {
    return this == RATIS || this == ETCD;
  }
}
