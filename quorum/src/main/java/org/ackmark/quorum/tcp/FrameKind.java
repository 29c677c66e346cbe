package org.ackmark.quorum.tcp;

/** The frame types of the TCP protocol between cluster nodes. */
enum FrameKind {
  /** The connecting node says who it is and which node it wants to reach. */
  HELLO(1),
  /** The listening node answers with a random number. */
  CHALLENGE(2),
  /** The connecting node proves that it knows the secret, and sends its own random number. */
  PROOF(3),
  /** The listening node also proves that it knows the secret; the handshake is complete. */
  WELCOME(4),
  /** A message that expects a reply. */
  REQUEST(5),
  /** The reply to a request. */
  REPLY(6),
  /** Shows that the sender is alive. */
  HEARTBEAT(7);

  final int number;

  FrameKind(int number) {
    this.number = number;
  }

  /** Returns the kind with this number, or null. */
  static FrameKind numbered(int number) {
    for (FrameKind kind : values()) {
      if (kind.number == number) {
        return kind;
      }
    }
    return null;
  }
}
