package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;

import java.util.List;

/** Identities for tests that talk to one replica directly. */
final class Samples {
  static final LogIdentity LOG =
      new LogIdentity(77, LogIdentity.CREATED, List.of(ATHENS, BYZANTIUM, CYRENE), 2, false, true);
  static final Roster ROSTER =
      Roster.EMPTY
          .with(ATHENS, new Roster.Member(11, 0, new Position(new Term(3, 1), 40)))
          .with(CYRENE, new Roster.Member(-13, 2, Position.NONE))
          .truncatedAt(new Position(new Term(2, 0), 3));
  static final LogRequest.Enrol ENROL =
      new LogRequest.Enrol(new Term(7, 2), LOG, 2, 2, ROSTER, true);
  static final Membership MEMBERSHIP =
      Membership.unbound(-13, LogIdentity.UPGRADED)
          .replacing(CYRENE)
          .enrolled(ENROL)
          .committedUpTo(new Position(new Term(3, 1), 39));

  private Samples() {}
}
