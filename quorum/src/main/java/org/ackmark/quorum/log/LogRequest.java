package org.ackmark.quorum.log;

import java.nio.ByteBuffer;
import org.ackmark.quorum.net.Message;
import org.ackmark.wal.Level;

/**
 * A leader's request to a replica. A request may arrive twice, late, or after later ones. A replica
 * refuses the request if it has already accepted a leader with a higher term.
 */
sealed interface LogRequest extends Message {
  Term term();

  /** Requests the replica's {@link LogReply.Description}. Changes nothing, and is never refused. */
  record Describe() implements LogRequest {
    @Override
    public Term term() {
      return Term.NONE;
    }
  }

  /**
   * Carries a request to the one opening of a replica whose description the leader has checked. Any
   * other answers with its own description.
   *
   * @param committedLsn W replicas have synced the leader's log up to here
   */
  record Addressed(long session, long committedLsn, LogRequest request) implements LogRequest {
    @Override
    public Term term() {
      return request.term();
    }
  }

  /**
   * Tells the replica whose it is, and what is known of the other members. Precedes {@link Adopt}.
   *
   * @param generation the replica has caught up in this generation; 0 says nothing
   * @param durably whether it must store all this before the reply
   */
  record Enrol(
      Term term, LogIdentity log, int node, long generation, Roster roster, boolean durably)
      implements LogRequest {}

  /** Requests the promise to refuse lower terms, and the replica's state. */
  record Prepare(Term term) implements LogRequest {}

  /** Requests records above {@code afterLsn}, at least one; needs a promise of the term. */
  record Fetch(Term term, long afterLsn, int maxBytes) implements LogRequest {}

  /**
   * Requests a part of the newest snapshot, or of the snapshot of {@code lsn} once that is known.
   */
  record FetchSnapshot(Term term, long lsn, long offset, int maxBytes) implements LogRequest {}

  /**
   * Requests that the replica takes over the history with which the leader's term begins: it
   * truncates what differs, and adopts the term once it has the whole history.
   */
  record Adopt(Term term, History history) implements LogRequest {}

  /**
   * Sends records, or none to ask for the state of earlier ones.
   *
   * @param level the level that the last record must reach before the reply
   * @param lowWaterLsn records below it are no longer needed
   */
  record Append(Term term, Records records, Level level, long lowWaterLsn) implements LogRequest {
    /**
     * A probe names no record. At {@link Level#SYNCED} it says that a caller's time is running out.
     */
    boolean isProbe() {
      return records.lastLsn() == 0;
    }
  }

  /** Sends a part of a snapshot that replaces records which the leader no longer has. */
  record Install(Term term, History history, Part part) implements LogRequest {}

  /**
   * A part of a snapshot.
   *
   * @param lsn the last record in the snapshot
   * @param offset offset of the part in the snapshot's file
   * @param bytes must not be changed
   * @param last whether the snapshot ends here
   */
  record Part(long lsn, long offset, ByteBuffer bytes, boolean last) {
    /** Whether it stands for the deleted records of a log without a store. */
    boolean onlySkips() {
      return last && offset == 0 && !bytes.hasRemaining();
    }
  }
}
