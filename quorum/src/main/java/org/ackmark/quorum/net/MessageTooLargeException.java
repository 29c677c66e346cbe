package org.ackmark.quorum.net;

/**
 * Thrown when a request exceeds the network's message size limit. The request was not sent to any
 * node.
 */
public final class MessageTooLargeException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with the size of the message and the limit, both in bytes. */
  public MessageTooLargeException(int payloadBytes, int maxPayloadBytes) {
    super("payloadBytes=%s exceeds the limit of %s".formatted(payloadBytes, maxPayloadBytes));
  }
}
