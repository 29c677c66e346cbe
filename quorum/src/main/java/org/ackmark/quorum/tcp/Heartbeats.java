package org.ackmark.quorum.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.ackmark.quorum.tcp.TcpOptions.Times;

/**
 * Sends and monitors heartbeats on a connection, to detect a powered-off host or a broken link. In
 * the handshake, each side announces its heartbeat timeout, and the other side sends several
 * heartbeats within that time.
 *
 * <p>A peer that misses its heartbeats may be alive but slow, for example because disk I/O is
 * blocking its only thread. Its connection is therefore not closed immediately. If the peer answers
 * on a new connection, the new connection replaces the old one. Otherwise the old connection is
 * closed after the request timeout.
 */
final class Heartbeats {
  /** The number of heartbeats per timeout, using the shorter of the two sides' timeouts. */
  private static final int BEATS = 8;

  private static final long MIN_BEAT_NS = TimeUnit.MILLISECONDS.toNanos(5);

  private final Channel channel;
  private final FrameDecoder frames;
  private final Times times;
  private final long beatNs;
  private volatile long silentNs; // written on the connection's thread

  /** Starts the heartbeats, on the connection's thread and after the handshake. */
  Heartbeats(Channel channel, Times times, long othersSilenceMs) {
    this.channel = channel;
    this.frames = channel.pipeline().get(FrameDecoder.class);
    this.times = times;
    long othersSilenceNs = TimeUnit.MILLISECONDS.toNanos(othersSilenceMs);
    long hastierNs = Math.min(times.silence().toNanos(), othersSilenceNs);
    this.beatNs = Math.max(MIN_BEAT_NS, hastierNs / BEATS);
    frames.heartbeats = true;
    // With a fixed delay: after a pause of this process, waiting bytes are read before the next.
    Future<?> beats =
        channel
            .eventLoop()
            .scheduleWithFixedDelay(this::beat, beatNs, beatNs, TimeUnit.NANOSECONDS);
    channel.closeFuture().addListener(_ -> beats.cancel(false));
  }

  private void beat() {
    silentNs = frames.heard ? 0 : silentNs + beatNs;
    frames.heard = false;
    if (silentNs >= times.forget().toNanos()) {
      end("no data received for " + TimeUnit.NANOSECONDS.toSeconds(silentNs) + " s");
    } else if (channel.isWritable()) {
      Frame.send(
          channel,
          Frame.encode(channel.alloc(), FrameKind.HEARTBEAT, Frame.HANDSHAKE, 0, nothing -> {}));
    }
  }

  /** Whether the other side was silent for too long, as of the last heartbeat. On any thread. */
  boolean silent() {
    return silentNs >= times.silence().toNanos();
  }

  /** Whether it is silent, as of now. On the connection's thread. */
  boolean silentStill() {
    return silent() && !frames.heard;
  }

  /**
   * Ends the connection at once; TLS would wait for the other side. Unsent data is dropped, so that
   * it does not arrive late when the link works again.
   */
  void end(String reason) {
    channel.config().setOption(ChannelOption.SO_LINGER, 0);
    channel.pipeline().fireExceptionCaught(new IOException(reason));
    var _ = channel.pipeline().firstContext().close();
  }
}
