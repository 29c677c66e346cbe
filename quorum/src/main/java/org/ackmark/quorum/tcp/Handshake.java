package org.ackmark.quorum.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.WireIn;
import org.ackmark.quorum.net.WireOut;

/**
 * A Netty handler for the mutual challenge-response authentication between two nodes. When both
 * sides have proved that they hold the shared secret, this handler removes itself from the
 * pipeline, and normal traffic can begin. Until then, only handshake frames are accepted.
 *
 * <pre>
 *   client to server  HELLO      cluster, session, client's node, intended server node
 *   server to client  CHALLENGE  server's nonce
 *   client to server  PROOF      client's nonce, HMAC("connects", HELLO and both nonces)
 *   server to client  WELCOME    HMAC("listens", HELLO and both nonces)
 * </pre>
 *
 * <p>With TLS, each side's certificate must contain the name that its node has in the cluster. The
 * ID field of each handshake frame carries the sender's heartbeat timeout (see {@link Heartbeats}).
 */
final class Handshake extends SimpleChannelInboundHandler<ReceivedFrame> {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int RANDOM_BYTES = 32;
  private static final int PROOF_BYTES = 32;
  private static final String CONNECTS = "connects";
  private static final String LISTENS = "listens";

  private final TcpOptions options;
  private final NodeId self;
  private final boolean connects;
  private final Done done;
  private final byte[] own = new byte[RANDOM_BYTES];
  private String session; // null while unknown
  private NodeId other; // null while unknown
  private byte[] others;
  private FrameKind awaited;
  private long othersSilenceMs;
  private Future<?> deadline;

  /** Receives the connection after the handshake. */
  interface Done {
    void with(Channel channel, NodeId other, String session, Heartbeats pulse);
  }

  /**
   * Creates one side of a handshake.
   *
   * @param other the node to connect to; null on the side that listens, which learns it
   */
  Handshake(TcpOptions options, NodeId self, NodeId other, Done done) {
    super(ReceivedFrame.class);
    this.options = options;
    this.self = self;
    this.other = other;
    this.connects = other != null;
    this.done = done;
    this.session = connects ? options.session() : null;
    this.awaited = connects ? FrameKind.CHALLENGE : FrameKind.HELLO;
    RANDOM.nextBytes(own);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    long limitNs = options.times().handshake().toNanos();
    Runnable giveUp =
        () -> {
          var _ = context.close();
        };
    deadline = context.executor().schedule(giveUp, limitNs, TimeUnit.NANOSECONDS);
    if (connects) {
      Consumer<WireOut> hello =
          out -> {
            out.text(options.cluster());
            out.text(session);
            write(self, out);
            write(other, out);
          };
      send(context, FrameKind.HELLO, hello);
    }
    context.fireChannelActive();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ReceivedFrame received)
      throws BadMessageException {
    Frame frame = received.owned();
    if (frame.kind() != awaited || frame.protocol() != Frame.HANDSHAKE) {
      throw new BadMessageException("kind=" + frame.kind() + ", expected=" + awaited);
    }
    othersSilenceMs = frame.id();
    WireIn in = new WireIn(frame.payload());
    step(context, in);
    in.end();
    if (awaited == null) {
      deadline.cancel(false);
      FrameDecoder frames = context.pipeline().get(FrameDecoder.class);
      frames.maxPayloadBytes = options.bounds().payloadBytes();
      admit(context.channel());
      if (!connects) { // after admission: a refused node must not send requests
        send(context, FrameKind.WELCOME, out -> out.sized(proof(LISTENS)));
      }
      context.pipeline().remove(this);
    }
  }

  private void admit(Channel channel) throws BadMessageException {
    try {
      done.with(channel, other, session, new Heartbeats(channel, options.times(), othersSilenceMs));
    } catch (IllegalArgumentException e) {
      throw new BadMessageException(e);
    }
  }

  private void step(ChannelHandlerContext context, WireIn in) throws BadMessageException {
    switch (awaited) {
      case HELLO -> {
        hello(in);
        requireName(context.channel());
        send(context, FrameKind.CHALLENGE, out -> out.sized(own));
        awaited = FrameKind.PROOF;
      }
      case CHALLENGE -> {
        requireName(context.channel());
        others = in.sized();
        send(
            context,
            FrameKind.PROOF,
            out -> {
              out.sized(own);
              out.sized(proof(CONNECTS));
            });
        awaited = FrameKind.WELCOME;
      }
      case PROOF -> {
        others = in.sized();
        require(CONNECTS, in.sized());
        awaited = null;
      }
      case WELCOME -> {
        require(LISTENS, in.sized());
        awaited = null;
      }
      case REQUEST, REPLY, HEARTBEAT -> throw new IllegalStateException("awaited=" + awaited);
    }
  }

  private void hello(WireIn in) throws BadMessageException {
    String cluster = in.text();
    session = in.text();
    try {
      other = node(in);
      NodeId meant = node(in);
      if (!cluster.equals(options.cluster()) || !meant.equals(self)) {
        throw new BadMessageException(
            "%s of cluster '%s' tried to connect to %s, but this node is %s of cluster '%s'"
                .formatted(other, cluster, meant, self, options.cluster()));
      }
    } catch (IllegalArgumentException e) {
      throw new BadMessageException(e);
    }
  }

  private void requireName(Channel channel) throws BadMessageException {
    if (options.trust().tls().isPresent()) {
      Tls.requireName(channel, other);
    }
  }

  private void require(String purpose, byte[] proof) throws BadMessageException {
    if (others.length != RANDOM_BYTES
        || proof.length != PROOF_BYTES
        || !MessageDigest.isEqual(proof, proof(purpose))) {
      throw new BadMessageException(other + " failed authentication: wrong cluster secret");
    }
  }

  private byte[] proof(String purpose) {
    byte[] first = connects ? own : others;
    byte[] second = connects ? others : own;
    NodeId caller = connects ? self : other;
    NodeId called = connects ? other : self;
    Secret secret = options.trust().proving();
    byte[] cluster = options.cluster().getBytes(StandardCharsets.UTF_8);
    byte[] joined = session.getBytes(StandardCharsets.UTF_8);
    return secret.proof(purpose, cluster, joined, first, second, bytes(caller), bytes(called));
  }

  private static byte[] bytes(NodeId node) {
    return (node.number() + " " + node.name()).getBytes(StandardCharsets.UTF_8);
  }

  private void send(ChannelHandlerContext context, FrameKind kind, Consumer<WireOut> body) {
    long silenceMs = options.times().silence().toMillis();
    Frame.send(
        context.channel(), Frame.encode(context.alloc(), kind, Frame.HANDSHAKE, silenceMs, body));
  }

  private static void write(NodeId node, WireOut out) {
    out.i32(node.number());
    out.text(node.name());
  }

  private static NodeId node(WireIn in) throws BadMessageException {
    return new NodeId(in.i32(), in.text());
  }
}
