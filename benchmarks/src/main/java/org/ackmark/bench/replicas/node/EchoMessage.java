package org.ackmark.bench.replicas.node;

import java.nio.ByteBuffer;
import org.ackmark.quorum.net.Message;

/**
 * Echo requests and replies of configurable size, used to measure network latency and bandwidth.
 * Immutable.
 */
public sealed interface EchoMessage extends Message {
  int MAX_BYTES = 4 << 20;

  ByteBuffer ZEROS = ByteBuffer.allocate(MAX_BYTES).asReadOnlyBuffer();

  /** A request with these bytes, for an answer of this size. */
  record Ask(ByteBuffer payload, int answerBytes) implements EchoMessage {
    /** Checks the size, because any client may have sent it. */
    public Ask {
      if (answerBytes < 0 || answerBytes > MAX_BYTES) {
        throw new IllegalArgumentException("answerBytes=" + answerBytes);
      }
    }

    Answer answer() {
      return new Answer(ZEROS.slice(0, answerBytes));
    }
  }

  record Answer(ByteBuffer payload) implements EchoMessage {}
}
