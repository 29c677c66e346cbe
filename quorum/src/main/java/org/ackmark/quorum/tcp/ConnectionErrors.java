package org.ackmark.quorum.tcp;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.ackmark.quorum.net.BadMessageException;

/**
 * The last handler in every Netty pipeline. On an error, it closes only the affected connection.
 * Netty raises a separate error for each frame that was still queued, so this handler combines the
 * errors into one report after the connection has closed.
 */
final class ConnectionErrors extends ChannelInboundHandlerAdapter {
  /** How Netty's native transport begins a message: with the call and the error's number. */
  private static final Pattern CALL = Pattern.compile("^\\w+\\(\\.\\.\\) failed[^:]*: ");

  /** How Netty ends a message about connecting: with the address, which callers name anyway. */
  private static final Pattern ADDRESS = Pattern.compile(": \\S*/\\S+:[0-9]+$");

  private final TcpCounters counters;
  private final Incidents incidents;
  private SocketAddress remote;
  private String reason; // null while nothing is wrong
  private int unsent;

  ConnectionErrors(TcpCounters counters, Incidents incidents) {
    this.counters = counters;
    this.incidents = incidents;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    remote = context.channel().remoteAddress(); // unknown after the close
    context.fireChannelActive();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
    Throwable cause =
        thrown instanceof DecoderException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    if (!context.channel().isOpen()) { // a frame that can no longer be sent
      unsent++;
    }
    if (reason == null) {
      reason = reason(cause);
      var _ = context.close();
    }
  }

  /** One sentence; null for a bug, which goes to the thread's exception handler. */
  private String reason(Throwable cause) {
    if (cause instanceof BadMessageException) {
      counters.refused.increment();
      return cause.getMessage();
    }
    if (cause instanceof SSLException e) {
      counters.refused.increment();
      return Tls.reason(e);
    }
    if (cause instanceof IOException) {
      return "connection lost: " + inWords(cause);
    }
    Thread thread = Thread.currentThread();
    thread.getUncaughtExceptionHandler().uncaughtException(thread, cause);
    return null;
  }

  /** Returns why a call on a socket has failed, in the same plain words for every transport. */
  static String inWords(Throwable cause) {
    if (cause instanceof ClosedChannelException) {
      return "the connection was closed";
    }
    if (cause instanceof ConnectTimeoutException) {
      return "the host does not answer";
    }
    String message = Objects.requireNonNullElse(cause.getMessage(), "unknown error");
    String reason = ADDRESS.matcher(CALL.matcher(message).replaceFirst("")).replaceFirst("");
    return switch (reason) {
      case "Connection refused" -> "nothing listens on that port";
      case "Connection reset", "Connection reset by peer", "Broken pipe" ->
          "the other side has dropped the connection";
      case "Connection timed out" -> "the host does not answer";
      default -> reason;
    };
  }

  /** Reports the incident here and not when the connection ends: frames may fail after that. */
  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    if (reason != null) {
      incidents.ended(remote, unsent == 0 ? reason : reason + "; frames not sent: " + unsent);
    }
  }
}
