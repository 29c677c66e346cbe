package org.ackmark.quorum.net;

/** Converts the messages of one protocol to bytes and back. Stateless and thread-safe. */
public interface Codec {

  /**
   * The number that distinguishes this protocol from others on the same network. It is never reused
   * for another protocol.
   */
  int protocol();

  /** Whether the message belongs to this protocol. */
  boolean covers(Message message);

  /** Writes a message of this protocol. */
  void write(Message message, WireOut out);

  /**
   * Reads a message.
   *
   * @throws BadMessageException when the bytes are not a valid message
   */
  Message read(WireIn in) throws BadMessageException;
}
