package org.ackmark.quorum.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.MessageTooLargeException;
import org.ackmark.quorum.net.WireIn;
import org.ackmark.quorum.net.WireOut;

/** The message codecs of a TCP network, one per protocol. Immutable. */
record Codecs(List<Codec> all) {
  Codecs {
    all = List.copyOf(all);
  }

  /**
   * Refuses a message whose payload is longer than {@code maxPayloadBytes}, because its receiver
   * would end the connection.
   */
  void requireWithin(int maxPayloadBytes, Message message) {
    WireOut counted = WireOut.counting();
    codecOf(message).write(message, counted);
    if (counted.bytes() > maxPayloadBytes) {
      throw new MessageTooLargeException(counted.bytes(), maxPayloadBytes);
    }
  }

  private Codec codecOf(Message message) {
    for (Codec codec : all) {
      if (codec.covers(message)) {
        return codec;
      }
    }
    throw new IllegalArgumentException("message=" + message.getClass().getSimpleName());
  }

  ByteBuf encode(ByteBufAllocator allocator, FrameKind kind, long id, Message message) {
    Codec codec = codecOf(message);
    return Frame.encode(allocator, kind, codec.protocol(), id, out -> codec.write(message, out));
  }

  Message decode(Frame frame) throws BadMessageException {
    Codec codec = codecOf(frame);
    WireIn in = new WireIn(frame.payload());
    Message message = codec.read(in);
    in.end();
    if (message == null) { // for example when the text is the JSON value null
      throw new BadMessageException("no message of protocol=" + codec.protocol());
    }
    return message;
  }

  Codec codecOf(Frame frame) throws BadMessageException {
    for (Codec codec : all) {
      if (codec.protocol() == frame.protocol()) {
        return codec;
      }
    }
    throw new BadMessageException("protocol=" + frame.protocol());
  }
}
