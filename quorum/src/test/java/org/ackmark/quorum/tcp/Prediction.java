package org.ackmark.quorum.tcp;

import java.nio.ByteBuffer;
import java.util.function.Predicate;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.Message;

/**
 * What must become of a connection over which some bytes were sent, by the description of the
 * format and not by the code that reads it.
 *
 * @param fate of the connection
 * @param frames how many the node reads, the one that ends it among them
 */
record Prediction(Fate fate, int frames) {
  enum Fate {
    /** A frame is wrong: the node ends it. */
    ENDS,
    /** All are right: what comes next is answered. */
    STAYS_OPEN,
    /** The last is not whole: the node waits for more. */
    WAITS
  }

  /** Predicts it; {@code valid} says whether a message that can be read is a sensible request. */
  static Prediction of(byte[] sent, int maxPayloadBytes, Codecs codecs, Predicate<Message> valid) {
    ByteBuffer bytes = ByteBuffer.wrap(sent);
    int frames = 0;
    while (bytes.hasRemaining()) {
      frames++;
      for (int i = 0; i < Math.min(4, bytes.remaining()); i++) {
        if (bytes.get(bytes.position() + i) != "AKM\1".charAt(i)) {
          return new Prediction(Fate.ENDS, frames);
        }
      }
      if (bytes.remaining() < 24) {
        return new Prediction(Fate.WAITS, frames);
      }
      int length = bytes.getInt(bytes.position() + 4);
      if (length < 0 || length > maxPayloadBytes) {
        return new Prediction(Fate.ENDS, frames);
      }
      if (bytes.remaining() < 24 + length) {
        return new Prediction(Fate.WAITS, frames);
      }
      if (!right(bytes.slice(bytes.position(), 24 + length), codecs, valid)) {
        return new Prediction(Fate.ENDS, frames);
      }
      bytes.position(bytes.position() + 24 + length);
    }
    return new Prediction(Fate.STAYS_OPEN, frames);
  }

  private static boolean right(ByteBuffer frame, Codecs codecs, Predicate<Message> valid) {
    if (frame.getShort(10) != 0 || frame.getInt(12) != Frame.crc(frame)) {
      return false;
    }
    if (frame.get(8) != 5) {
      return frame.get(8) == 7; // a heartbeat
    }
    try {
      ByteBuffer payload = frame.slice(24, frame.limit() - 24);
      return valid.test(
          codecs.decode(new Frame(FrameKind.REQUEST, frame.get(9) & 0xff, 0, payload)));
    } catch (BadMessageException e) {
      return false;
    }
  }
}
