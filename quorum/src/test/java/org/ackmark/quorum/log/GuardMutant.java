package org.ackmark.quorum.log;

import java.util.Collections;
import java.util.Set;
import java.util.SplittableRandom;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.quorum.net.NodeId;

/** The replicated log without one of its guards against an operator. */
enum GuardMutant {
  CORRECT(null),
  OTHER_LOG(Guard.OTHER_LOG),
  OTHER_NODE(Guard.OTHER_NODE),
  OTHER_QUORUM(Guard.OTHER_QUORUM),
  OTHER_SNAPSHOT_SETTING(Guard.OTHER_SNAPSHOT_SETTING),
  EMPTY_DIRECTORY(Guard.EMPTY_DIRECTORY),
  OLDER_COPY(Guard.OLDER_COPY),
  OTHER_SESSION(Guard.OTHER_SESSION),
  COMMITTED_RECORDS(Guard.COMMITTED_RECORDS),
  /** A term depends only on the number of starts and on the node. */
  TERMS_NOT_UNIQUE(null),
  /** A replica that has lost data counts again as soon as it has caught up. */
  READMITS_UNCONFIRMED(null);

  private final Guard removed;

  GuardMutant(Guard removed) {
    this.removed = removed;
  }

  /** The seed also decides the IDs, so that a run can be repeated. */
  Rules rules(long seed) {
    return rules(seed, Collections.singleton(removed));
  }

  /** Like {@link #rules(long)}, but without these guards. */
  Rules rules(long seed, Set<Guard> without) {
    SplittableRandom random = new SplittableRandom(seed);
    return new Rules() {
      @Override
      boolean guards(Guard guard) {
        return !without.contains(guard);
      }

      @Override
      long randomId() {
        return random.nextLong() | Long.MIN_VALUE;
      }

      @Override
      Term next(Term highest, NodeId self) {
        return GuardMutant.this == TERMS_NOT_UNIQUE
            ? highest.next(self, 0)
            : super.next(highest, self);
      }

      @Override
      int confirmationsNeeded(Quorum quorum) {
        return GuardMutant.this == READMITS_UNCONFIRMED ? 0 : super.confirmationsNeeded(quorum);
      }
    };
  }
}
