package org.ackmark.quorum.log;

import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;

/** A replica's reply to a {@link LogRequest}. */
sealed interface LogReply extends Message {
  /** Throws {@link IllegalArgumentException} for other messages; the connection must then end. */
  static LogReply of(Message message) {
    if (message instanceof LogReply reply) {
      return reply;
    }
    throw new IllegalArgumentException("reply=" + message);
  }

  /** The replica has promised a higher term. */
  record Refused(Term promised) implements LogReply {}

  /** The replica can't serve the request, and repeating it does not help without an operator. */
  record Failed(String reason) implements LogReply {}

  /** The replica refuses lower terms from now on; it synced this promise before the reply. */
  record Promise(Term term, Description description, History history) implements LogReply {
    ReplicaStatus standing() {
      return description.standing();
    }
  }

  /**
   * Says whose replica this is.
   *
   * @param session a random number that identifies this opening of the replica
   * @param snapshots the setting with which it was opened
   * @param failure why it serves no requests; empty when it does
   */
  record Description(
      long session,
      boolean snapshots,
      Membership membership,
      ReplicaStatus standing,
      String failure)
      implements LogReply {
    Position position() {
      return new Position(standing.adopted(), standing.receivedLsn());
    }

    /** Returns why a reply is no description of a working replica; empty when it is one. */
    static String troubleIn(LogReply reply) {
      return switch (reply) {
        case Description description -> description.failure;
        case Failed failed -> failed.reason;
        default -> "the replica did not describe itself";
      };
    }

    static String servesAlso(NodeId other) {
      return "the same replica answers for " + other + "; each member needs its own directory";
    }
  }

  record Fetched(Records records) implements LogReply {}

  record FetchedSnapshot(LogRequest.Part part) implements LogReply {}

  record Stands(ReplicaStatus standing) implements LogReply {
    /** Throws {@link IllegalArgumentException} for other replies; the connection must then end. */
    static ReplicaStatus in(LogReply reply) {
      if (reply instanceof Stands stands) {
        return stands.standing;
      }
      throw new IllegalArgumentException("reply=" + reply);
    }
  }

  /** The replica needs the part of that snapshot that begins at the offset. */
  record Wants(long lsn, long offset) implements LogReply {}
}
