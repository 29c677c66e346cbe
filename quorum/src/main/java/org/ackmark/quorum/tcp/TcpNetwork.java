package org.ackmark.quorum.tcp;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;

/**
 * One node's TCP connections to other nodes, outgoing and incoming. A single thread does all the
 * work, so requests and replies are handled one after another, as in {@link
 * org.ackmark.quorum.net.LocalNetwork}. Thread-safe.
 */
public final class TcpNetwork implements Network, AutoCloseable {
  private static final int MIN_READ_BYTES = 64;
  private static final int USUAL_READ_BYTES = 2048;

  /**
   * More than the usual largest message of a log, 1 MiB, so that one system call reads it and it is
   * not copied again.
   */
  private static final int MAX_READ_BYTES = 2 << 20;

  private static final long SWEEP_MS = 1_000;
  private static final long QUIET_MS = 0;
  private static final long CLOSE_MS = 5_000;

  final NodeId self;
  final TcpOptions options;
  final Codecs codecs;
  final Incidents incidents;
  final TcpCounters counters = new TcpCounters();
  final OpenChannels channels = new OpenChannels();
  final EventLoop loop;
  private final Map<NodeId, Peer> peers = new ConcurrentHashMap<>();
  private final ConnectedPeers callers;
  private final ByteBufAllocator allocator;
  private final EventLoopGroup group;
  private volatile Admission admission; // null while this node serves no requests

  /**
   * Creates a node without connections. Call {@link #listen} or {@link #serve} to serve requests,
   * and {@link #reach} to send them.
   *
   * @param codecs the codecs of the protocols that this node uses
   * @param incidents called for each connection that is refused or ends
   */
  public TcpNetwork(NodeId self, TcpOptions options, List<Codec> codecs, Incidents incidents) {
    // The default allocator keeps asking for new memory for frames of many records, and zeroes it.
    this(self, options, codecs, incidents, PooledByteBufAllocator.DEFAULT);
  }

  /** Creates a node with an allocator that tests can inspect for leaks. */
  TcpNetwork(
      NodeId self,
      TcpOptions options,
      List<Codec> codecs,
      Incidents incidents,
      ByteBufAllocator allocator) {
    this.self = self;
    this.options = options;
    this.codecs = new Codecs(codecs);
    this.incidents = incidents;
    this.allocator = allocator;
    this.callers = new ConnectedPeers(options.bounds().callers(), incidents);
    this.group =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("ackmark-node-" + self, true), Sockets.io());
    this.loop = group.next();
    Runnable sweep = () -> peers.values().forEach(peer -> peer.sweep(System.nanoTime()));
    var _ = loop.scheduleAtFixedRate(sweep, SWEEP_MS, SWEEP_MS, TimeUnit.MILLISECONDS);
  }

  /** Starts serving this node's own requests, and those of nodes that connect from now on. */
  public void serve(Admission newAdmission) {
    admission = newAdmission;
  }

  /**
   * Starts serving the nodes that connect to {@code address}. Blocks until the address is bound.
   *
   * @return the address with its actual port, which the system chooses when port 0 is requested
   * @throws IllegalArgumentException when other machines could connect and there is no secret, or
   *     when the certificate is valid for clients only
   * @throws BindException when the address can't be bound
   */
  public InetSocketAddress listen(InetSocketAddress address, Admission newAdmission)
      throws IOException, InterruptedException {
    if (address.isUnresolved()) {
      throw new IllegalArgumentException("address=" + address + " could not be resolved");
    }
    if (!address.getAddress().isLoopbackAddress() && options.trust().secret().isEmpty()) {
      throw new IllegalArgumentException(
          "address="
              + address
              + " can be reached from other machines, so listening on it requires a secret");
    }
    options.trust().tls().ifPresent(Tls::requireForServers);
    serve(newAdmission);
    var bound =
        new ServerBootstrap()
            .group(group)
            .channel(Sockets.listening())
            .handler(channels.adding())
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.ALLOCATOR, allocator)
            .childOption(ChannelOption.RECVBUF_ALLOCATOR, reading())
            .childOption(
                ChannelOption.WRITE_BUFFER_WATER_MARK,
                waterMark(IncomingConnection.MAX_QUEUED_BYTES))
            .childHandler(callerPipeline())
            .bind(address)
            .await();
    if (!bound.isSuccess()) {
      BindException refused =
          new BindException(
              "address=" + address + " can't be bound: " + ConnectionErrors.inWords(bound.cause()));
      refused.initCause(bound.cause());
      throw refused;
    }
    return (InetSocketAddress) bound.channel().localAddress();
  }

  private static RecvByteBufAllocator reading() {
    return new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, USUAL_READ_BYTES, MAX_READ_BYTES);
  }

  private static WriteBufferWaterMark waterMark(int bytes) {
    return new WriteBufferWaterMark(bytes / 2, bytes);
  }

  private ChannelInitializer<Channel> callerPipeline() {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        callers.connected(channel);
        FrameHandlers.add(channel, options, counters, false);
        channel
            .pipeline()
            .addLast(new FlowControlHandler()) // holds requests back when too many replies wait
            .addLast(new Handshake(options, self, null, TcpNetwork.this::serve))
            .addLast(new ConnectionErrors(counters, incidents));
        channels.add(channel);
      }
    };
  }

  private void serve(Channel channel, NodeId from, String session, Heartbeats pulse) {
    callers.proved(channel, pulse);
    Admission here = admission;
    Service service = here.service(from, session);
    Runnable left = () -> here.left(from, session);
    String handshake = channel.pipeline().context(Handshake.class).name();
    var connection = new IncomingConnection(from, service, left, codecs);
    channel.pipeline().addAfter(handshake, null, connection);
  }

  /**
   * Connects to a node and keeps the connection from now on, so that requests can be sent to it.
   * Does not block. Looks up a host name for each connection, as the node may return under another
   * address.
   *
   * @throws IllegalArgumentException when this was called for the node before
   */
  public void reach(NodeId node, InetSocketAddress address) {
    reach(node, address, InetAddress::getByName);
  }

  /** With another name service. */
  void reach(NodeId node, InetSocketAddress address, PeerAddress.NameService names) {
    int connectMs = Math.toIntExact(options.times().connect().toMillis());
    WriteBufferWaterMark queued = waterMark(options.bounds().queuedBytes());
    Bootstrap bootstrap =
        new Bootstrap()
            .group(loop)
            .channel(Sockets.connecting())
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.ALLOCATOR, allocator)
            .option(ChannelOption.RECVBUF_ALLOCATOR, reading())
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectMs)
            .option(ChannelOption.WRITE_BUFFER_WATER_MARK, queued);
    Peer peer = new Peer(this, node, new PeerAddress(address, names), bootstrap);
    if (peers.putIfAbsent(node, peer) != null) {
      throw new IllegalArgumentException("node=" + node + " was added already");
    }
    loop.execute(peer::connect);
  }

  /**
   * The network thread. Tasks run on it one after another and must not block it. It accepts no
   * tasks after {@link #close}.
   */
  public Executor thread() {
    return loop;
  }

  /**
   * Whether there is a connection to the node now, and the node was heard within the last {@link
   * TcpOptions.Times#silence}.
   */
  public boolean reachable(NodeId node) {
    Peer peer = peers.get(node);
    return node.equals(self) || peer != null && peer.reachable();
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException when {@code from} is not this node, or {@link #reach} was not
   *     called for {@code to}
   */
  @Override
  public void send(NodeId from, NodeId to, Message request, ReplyListener listener) {
    if (!from.equals(self)) {
      throw new IllegalArgumentException(
          "from=" + from + ": the sender must be the local node, " + self);
    }
    codecs.requireWithin(mostPayloadBytes(), request); // also for requests to this node itself
    if (to.equals(self)) {
      loop.execute(() -> handle(request, listener));
      return;
    }
    Peer peer = peers.get(to);
    if (peer == null) {
      throw new IllegalArgumentException("to=" + to + " has no address");
    }
    peer.send(request, listener);
  }

  @Override
  public int mostPayloadBytes() {
    return options.bounds().payloadBytes();
  }

  private void handle(Message request, ReplyListener listener) {
    Admission here = admission;
    if (here != null) {
      Service own = here.service(self, options.session());
      own.handle(self, request, reply -> loop.execute(() -> listener.replied(self, reply)));
      own.caughtUp();
    }
  }

  /** The number of requests that wait for a reply. */
  public int waiting() {
    return peers.values().stream().mapToInt(Peer::waiting).sum();
  }

  /** The number of incoming connections that have finished the handshake. */
  public int callers() {
    return callers.known.size();
  }

  /** The number of incoming connections that have not finished the handshake. */
  int strangers() {
    return callers.strangers.size();
  }

  /** The counters of this network. */
  public TcpCounters counters() {
    return counters;
  }

  /**
   * Ends every connection and the network thread. Blocks until that is done, unless called on that
   * thread.
   */
  @Override
  public void close() {
    peers.values().forEach(Peer::close);
    try {
      loop.execute(channels::close);
    } catch (RejectedExecutionException e) {
      // an earlier call has closed them
    }
    var ended = group.shutdownGracefully(QUIET_MS, CLOSE_MS, TimeUnit.MILLISECONDS);
    if (!loop.inEventLoop()) {
      ended.awaitUninterruptibly();
    }
  }
}
