package org.ackmark.quorum.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import org.ackmark.quorum.net.BadMessageException;

/**
 * Splits a TCP byte stream into protocol frames and validates them. A frame with an invalid header
 * or an excessive length is rejected before memory is allocated for it. During the handshake only
 * short frames are allowed.
 */
final class FrameDecoder extends ByteToMessageDecoder {
  /** Longer than any message of the handshake. */
  static final int MAX_HANDSHAKE_BYTES = 1024;

  private static final int TLS_ALERT = 0x15; // RFC 8446 §5.1
  private static final int TLS_HANDSHAKE = 0x16;

  // Used on the connection's thread.
  int maxPayloadBytes = MAX_HANDSHAKE_BYTES; // the longest payload allowed from now on
  boolean heartbeats; // whether heartbeats are accepted; they are dropped after the check
  boolean heard; // whether any bytes came since this was last set to false
  private boolean refused;

  /**
   * Drops everything after a bad frame; otherwise it would be refused again when the connection
   * ends.
   */
  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws BadMessageException {
    heard = true;
    try {
      if (!refused) {
        decode(in, out);
      }
    } catch (BadMessageException e) {
      refused = true;
      throw e;
    } finally {
      if (refused) {
        in.skipBytes(in.readableBytes());
      }
    }
  }

  private void decode(ByteBuf in, List<Object> out) throws BadMessageException {
    requireMagic(in);
    if (in.readableBytes() < Frame.HEADER_BYTES) {
      return;
    }
    int start = in.readerIndex();
    int payloadBytes = in.getInt(start + Frame.LENGTH_AT);
    if (payloadBytes < 0 || payloadBytes > maxPayloadBytes) {
      throw new BadMessageException("payloadBytes=" + payloadBytes + " exceeds " + maxPayloadBytes);
    }
    int bytes = Frame.HEADER_BYTES + payloadBytes;
    if (in.readableBytes() >= bytes) {
      Frame frame = frame(in.nioBuffer(start, bytes).slice());
      if (frame.kind() != FrameKind.HEARTBEAT || !heartbeats) {
        out.add(new ReceivedFrame(frame, in.retainedSlice(start, bytes)));
      }
      in.skipBytes(bytes);
    }
  }

  /**
   * Checks the bytes of the magic number that have arrived, so that a peer with another protocol is
   * refused at its first bytes.
   */
  private static void requireMagic(ByteBuf in) throws BadMessageException {
    int bytes = Math.min(Integer.BYTES, in.readableBytes());
    for (int i = 0; i < bytes; i++) {
      int expected = Frame.MAGIC >>> Byte.SIZE * (Integer.BYTES - 1 - i) & 0xff;
      int found = in.getUnsignedByte(in.readerIndex() + i);
      if (found != expected) {
        throw new BadMessageException(whatElse(i, found));
      }
    }
  }

  private static String whatElse(int at, int found) {
    if (at == 0 && (found == TLS_ALERT || found == TLS_HANDSHAKE)) {
      return "the peer uses TLS, but this node has no TLS keys";
    }
    return at < Integer.BYTES - 1
        ? "the peer does not use the Ackmark cluster protocol"
        : "the peer uses frame version=" + found + ", but this node uses " + (Frame.MAGIC & 0xff);
  }

  private static Frame frame(ByteBuffer whole) throws BadMessageException {
    int crc = whole.getInt(Frame.CRC_AT);
    if (crc != Frame.crc(whole)) {
      throw new BadMessageException(
          String.format(Locale.ROOT, "crc=%08x, computed=%08x", crc, Frame.crc(whole)));
    }
    FrameKind kind = FrameKind.numbered(whole.get(Frame.KIND_AT));
    if (kind == null || whole.getShort(Frame.ZERO_AT) != 0) {
      throw new BadMessageException("kind=" + whole.get(Frame.KIND_AT));
    }
    int protocol = whole.get(Frame.PROTOCOL_AT) & 0xff;
    long id = whole.getLong(Frame.ID_AT);
    ByteBuffer payload = whole.slice(Frame.HEADER_BYTES, whole.limit() - Frame.HEADER_BYTES);
    return new Frame(kind, protocol, id, payload);
  }
}
