package org.ackmark.quorum.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.DefaultByteBufHolder;
import java.nio.ByteBuffer;

/**
 * A validated protocol frame whose payload still references Netty's receive buffer. The consumer
 * must release it.
 */
final class ReceivedFrame extends DefaultByteBufHolder {
  private final Frame frame;

  /** Takes over one reference to {@code bytes}, of which the frame's payload is a view. */
  ReceivedFrame(Frame frame, ByteBuf bytes) {
    super(bytes);
    this.frame = frame;
  }

  /** Returns the frame with a payload that is valid only until this is released. */
  Frame borrowed() {
    return frame;
  }

  /** Returns the frame with a copy of the payload. */
  Frame owned() {
    ByteBuffer view = frame.payload();
    ByteBuffer own = ByteBuffer.allocate(view.remaining()).put(view.duplicate()).flip();
    return new Frame(frame.kind(), frame.protocol(), frame.id(), own);
  }
}
