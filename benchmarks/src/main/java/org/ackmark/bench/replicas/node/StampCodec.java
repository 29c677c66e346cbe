package org.ackmark.bench.replicas.node;

import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.WireIn;
import org.ackmark.quorum.net.WireOut;
import org.ackmark.quorum.register.RegisterCodec;

/**
 * Encodes a {@link StampMessage}, which wraps a message to or from a replicated register. A request
 * consists of a type byte and the wrapped message. A reply also has a timestamp after the type
 * byte.
 */
final class StampCodec implements Codec {
  private static final Codec STAMPED = new RegisterCodec();
  private static final int PROTOCOL = 5;
  private static final int ASK = 1;
  private static final int ANSWER = 2;

  @Override
  public int protocol() {
    return PROTOCOL;
  }

  @Override
  public boolean covers(Message message) {
    return message instanceof StampMessage;
  }

  @Override
  public void write(Message message, WireOut out) {
    switch ((StampMessage) message) {
      case StampMessage.Ask ask -> {
        out.u8(ASK);
        STAMPED.write(ask.request(), out);
      }
      case StampMessage.Answer answer -> {
        out.u8(ANSWER);
        out.i64(answer.atNs());
        STAMPED.write(answer.reply(), out);
      }
    }
  }

  @Override
  public Message read(WireIn in) throws BadMessageException {
    int type = in.u8();
    return switch (type) {
      case ASK -> new StampMessage.Ask(STAMPED.read(in));
      case ANSWER -> {
        long atNs = in.i64();
        yield new StampMessage.Answer(STAMPED.read(in), atNs);
      }
      default -> throw new BadMessageException("type=" + type);
    };
  }
}
