package org.ackmark.quorum.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.ackmark.quorum.net.WireOut;

/**
 * One frame of the TCP protocol between cluster nodes: header fields and payload.
 *
 * @param payload the message bytes; see {@link ReceivedFrame} for the buffer's lifetime
 */
record Frame(FrameKind kind, int protocol, long id, ByteBuffer payload) {
  static final int HEADER_BYTES = 24;

  /** "AKM" and the version of this format. */
  static final int MAGIC = 0x414b4d01;

  static final int LENGTH_AT = 4;
  static final int KIND_AT = 8;
  static final int PROTOCOL_AT = 9;
  static final int ZERO_AT = 10;
  static final int CRC_AT = 12;
  static final int ID_AT = 16;

  /** The protocol number of the handshake, which has no codec. */
  static final int HANDSHAKE = 0;

  /** Encodes a frame as it is sent; the receiver of the buffer must release it. */
  static ByteBuf encode(
      ByteBufAllocator allocator, FrameKind kind, int protocol, long id, Consumer<WireOut> body) {
    WireOut counted = WireOut.counting();
    body.accept(counted);
    int bytes = HEADER_BYTES + counted.bytes();
    ByteBuf frame = allocator.ioBuffer(bytes, bytes);
    ByteBuffer buffer = frame.nioBuffer(0, bytes);
    buffer.putInt(MAGIC).putInt(counted.bytes());
    buffer.put((byte) kind.number).put((byte) protocol).putShort((short) 0);
    buffer.putInt(0).putLong(id);
    body.accept(WireOut.to(buffer));
    buffer.putInt(CRC_AT, crc(buffer.rewind()));
    return frame.writerIndex(bytes);
  }

  /** Sends a frame, on any thread. A failure is reported to the end of the channel's pipeline. */
  static void send(Channel channel, ByteBuf frame) {
    var _ = channel.writeAndFlush(frame, channel.voidPromise());
  }

  /**
   * Returns the checksum of a whole frame, from 0 to its limit, without the checksum's own field.
   */
  static int crc(ByteBuffer frame) {
    CRC32C crc = new CRC32C();
    crc.update(frame.slice(0, CRC_AT));
    crc.update(frame.slice(ID_AT, frame.limit() - ID_AT));
    return (int) crc.getValue();
  }
}
