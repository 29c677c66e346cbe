package org.ackmark.quorum.sim;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.WireOut;

/**
 * The simulated network of a {@link SimCluster}, deterministic for a given seed. A message is lost
 * if the link is down at the time of sending or of arrival, or if the receiver is down. A reply is
 * also lost if the requesting node has crashed since it sent the request. Messages from a node to
 * itself always arrive, almost at once.
 */
public final class SimNetwork implements Network {
  private static final long LOCAL_DELAY_NS = 1_000;

  private final EventLoop loop;
  private final SplittableRandom random;
  private final FaultCounts faults;
  private final Set<Link> partitioned = new HashSet<>();
  private final Set<Link> cut = new HashSet<>();
  private final Map<Link, Long> slownessNs = new HashMap<>();
  private final Map<Link, Pipe> pipes = new HashMap<>();
  private final Map<Link, Long> latestArrived = new HashMap<>(); // the numbers of parcels
  final Map<NodeId, SimNode> nodes = new TreeMap<>();
  private final List<Parcel> waiting = new ArrayList<>();
  private LinkQuality quality;
  private MessageHook hook = envelope -> MessageHook.Fate.TRAVELS;
  private long sent;

  SimNetwork(EventLoop loop, LinkQuality quality, FaultCounts faults, long seed) {
    this.loop = loop;
    this.quality = quality;
    this.faults = faults;
    this.random = new SplittableRandom(seed);
  }

  private record Link(NodeId from, NodeId to) {}

  /** A message, the action at its arrival, and its number in the order of sending. */
  private record Parcel(Envelope envelope, Runnable arrival, long number) {
    Link link() {
      return new Link(envelope.from(), envelope.to());
    }
  }

  /** A link that carries one message after another, at a fixed rate. */
  private static final class Pipe {
    private final long bytesPerSecond;
    private final Codec codec;
    private long busyUntilNs;

    Pipe(long bytesPerSecond, Codec codec) {
      this.bytesPerSecond = bytesPerSecond;
      this.codec = codec;
    }

    /** Returns the time until the message's last byte is on its way. */
    long carry(Message message, long nowNs) {
      WireOut counted = WireOut.counting();
      if (codec.covers(message)) {
        codec.write(message, counted);
      }
      busyUntilNs =
          Math.max(busyUntilNs, nowNs) + counted.bytes() * 1_000_000_000L / bytesPerSecond;
      return busyUntilNs - nowNs;
    }
  }

  /**
   * Limits the rate of messages in this direction from now on; {@link #heal} does not end that.
   * Messages queue without a limit.
   *
   * @param codec gives the size of messages; those of other protocols have none
   */
  public void limit(NodeId from, NodeId to, long bytesPerSecond, Codec codec) {
    if (bytesPerSecond < 1) {
      throw new IllegalArgumentException("bytesPerSecond=" + bytesPerSecond);
    }
    pipes.put(new Link(from, to), new Pipe(bytesPerSecond, codec));
  }

  /** Sets how links behave from now on. */
  public void quality(LinkQuality value) {
    quality = value;
  }

  /** The current behaviour of links. */
  public LinkQuality quality() {
    return quality;
  }

  /** Sets a hook that decides about each message from now on. */
  public void hook(MessageHook value) {
    hook = value;
  }

  /**
   * Separates two groups of nodes until {@link #heal}. Nodes in neither group can still reach both.
   */
  public void partition(Collection<NodeId> side, Collection<NodeId> otherSide) {
    for (NodeId one : side) {
      for (NodeId other : otherSide) {
        partitioned.add(new Link(one, other));
        partitioned.add(new Link(other, one));
      }
    }
  }

  /** Separates a node from all others until {@link #heal}. */
  public void isolate(NodeId node) {
    partition(List.of(node), nodes.keySet().stream().filter(other -> !other.equals(node)).toList());
  }

  /** Stops all messages in this direction until {@link #heal}. */
  public void cut(NodeId from, NodeId to) {
    cut.add(new Link(from, to));
  }

  /** Adds a delay to messages in this direction until {@link #heal}. */
  public void slow(NodeId from, NodeId to, long delayNs) {
    slownessNs.put(new Link(from, to), delayNs);
  }

  /** Ends all partitions, cuts and additional delays. Lost messages stay lost. */
  public void heal() {
    partitioned.clear();
    cut.clear();
    slownessNs.clear();
  }

  /** Sends the waiting messages that the filter accepts, in their original order. */
  public void release(Predicate<Envelope> filter) {
    List<Parcel> released =
        waiting.stream().filter(parcel -> filter.test(parcel.envelope)).toList();
    waiting.removeAll(released);
    released.forEach(this::dispatch);
  }

  /** The messages that wait for {@link #release}. */
  public List<Envelope> waiting() {
    return waiting.stream().map(Parcel::envelope).toList();
  }

  /** The number of messages sent so far, including replies. */
  public long sent() {
    return sent;
  }

  @Override
  public void send(NodeId from, NodeId to, Message request, ReplyListener listener) {
    SimNode asking = node(from);
    SimNode asked = node(to);
    SimTimer incarnation = asking.incarnation;
    post(
        new Envelope(from, to, request, false),
        () ->
            asked.receive(
                from, request, reply -> reply(asked, asking, incarnation, reply, listener)));
  }

  private void reply(
      SimNode asked, SimNode asking, SimTimer incarnation, Message reply, ReplyListener listener) {
    post(
        new Envelope(asked.id(), asking.id(), reply, true),
        incarnation.untilOver(() -> listener.replied(asked.id(), reply)));
  }

  SimNode node(NodeId id) {
    SimNode node = nodes.get(id);
    if (node == null) {
      throw new IllegalArgumentException("node=" + id + " is not in the cluster");
    }
    return node;
  }

  private void post(Envelope envelope, Runnable arrival) {
    Parcel parcel = new Parcel(envelope, arrival, sent++);
    switch (hook.of(envelope)) {
      case TRAVELS -> dispatch(parcel);
      case WAITS -> waiting.add(parcel);
      case VANISHES -> {}
    }
  }

  private void dispatch(Parcel parcel) {
    if (parcel.envelope.from().equals(parcel.envelope.to())) {
      loop.after(LOCAL_DELAY_NS, parcel.arrival);
    } else if (!stopped(parcel)) {
      Pipe pipe = pipes.get(parcel.link());
      long queuedNs = pipe == null ? 0 : pipe.carry(parcel.envelope.message(), loop.nowNs());
      for (int copies = copies(); copies > 0; copies--) {
        loop.after(queuedNs + delayNs(parcel.link()), () -> arrive(parcel));
      }
    }
  }

  private boolean stopped(Parcel parcel) {
    Link link = parcel.link();
    if (partitioned.contains(link)) {
      faults.fired(FaultKind.PARTITION);
      return true;
    }
    if (cut.contains(link)) {
      faults.fired(FaultKind.ONE_WAY_CUT);
      return true;
    }
    return false;
  }

  private int copies() {
    if (random.nextInt(100) < quality.lossPercent()) {
      faults.fired(FaultKind.LOSS);
      return 0;
    }
    if (random.nextInt(100) < quality.duplicationPercent()) {
      faults.fired(FaultKind.DUPLICATION);
      return 2;
    }
    return 1;
  }

  private long delayNs(Link link) {
    long extraNs = slownessNs.getOrDefault(link, 0L);
    if (extraNs > 0) {
      faults.fired(FaultKind.SLOW_LINK);
    }
    return random.nextLong(quality.minDelayNs(), quality.maxDelayNs() + 1) + extraNs;
  }

  private void arrive(Parcel parcel) {
    if (!stopped(parcel)) {
      if (latestArrived.merge(parcel.link(), parcel.number, Math::max) > parcel.number) {
        faults.fired(FaultKind.REORDER);
      }
      parcel.arrival.run();
    }
  }
}
