package org.ackmark.quorum.log;

import java.time.Duration;
import java.util.Optional;

/**
 * The state of one replica, for monitoring. The LSNs are 0 while a leader knows none.
 *
 * @param receivedLsn the last record that the replica has
 * @param writtenLsn the last record that it has passed to the operating system
 * @param durableLsn the last record that it has synced
 * @param snapshotLsn the LSN of its newest snapshot; 0 for none
 * @param sinceAnswer the time since the leader last heard from it; zero when a replica describes
 *     itself, and empty if it has not answered this leader
 * @param problem why the replica does not acknowledge records now, or can't store a snapshot, for
 *     people to read; empty when all is well
 */
public record ReplicaState(
    long receivedLsn,
    long writtenLsn,
    long durableLsn,
    long snapshotLsn,
    Optional<Duration> sinceAnswer,
    Optional<String> problem) {
  static ReplicaState of(ReplicaStatus status, Optional<Duration> sinceAnswer, String problem) {
    return new ReplicaState(
        status.receivedLsn(),
        status.writtenLsn(),
        status.durableLsn(),
        status.snapshotLsn(),
        sinceAnswer,
        Optional.of(problem).filter(text -> !text.isEmpty()));
  }

  ReplicaState with(String other) {
    return new ReplicaState(
        receivedLsn, writtenLsn, durableLsn, snapshotLsn, sinceAnswer, Optional.of(other));
  }
}
