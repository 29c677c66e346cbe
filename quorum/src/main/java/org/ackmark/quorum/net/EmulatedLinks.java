package org.ackmark.quorum.net;

import java.time.Duration;
import java.util.SplittableRandom;

/**
 * A network wrapper that injects message delay and loss. Each request and each reply is delayed by
 * a random time, or dropped. Results measured over it must be labelled as emulated, because the
 * delays come from this machine's timers and not from a real network. The same seed gives the same
 * sequence of delays, which are applied to messages in sending order. With several threads, the
 * sending order can differ between runs. Thread-safe.
 */
public final class EmulatedLinks implements Network {
  private final Network network;
  private final Timer timer;
  private final Quality quality;
  private final SplittableRandom random; // guarded by itself

  /**
   * The quality of a link in one direction.
   *
   * @param least the shortest delay
   * @param most the longest delay; all delays between the two are equally likely
   * @param lossPercent percentage of messages that are lost, 0 to 100
   */
  public record Quality(Duration least, Duration most, double lossPercent) {
    /** Validates the arguments. */
    public Quality {
      if (least.isNegative() || most.compareTo(least) < 0) {
        throw new IllegalArgumentException("least=" + least + " most=" + most);
      }
      if (!(lossPercent >= 0 && lossPercent <= 100)) {
        throw new IllegalArgumentException("lossPercent=" + lossPercent);
      }
    }
  }

  /** Emulates {@code quality} on top of {@code network}, with delays from {@code timer}. */
  public EmulatedLinks(Network network, Timer timer, Quality quality, long seed) {
    this.network = network;
    this.timer = timer;
    this.quality = quality;
    this.random = new SplittableRandom(seed);
  }

  @Override
  public void send(NodeId from, NodeId to, Message request, ReplyListener listener) {
    if (from.equals(to)) {
      network.send(from, to, request, listener);
      return;
    }
    onItsWay(() ->
        network.send(
            from, to, request, (node, reply) -> onItsWay(() -> listener.replied(node, reply))));
  }

  @Override
  public int mostPayloadBytes() {
    return network.mostPayloadBytes();
  }

  private void onItsWay(Runnable arrival) {
    long delayNs;
    synchronized (random) {
      if (random.nextDouble(100) < quality.lossPercent) {
        return;
      }
      long spreadNs = quality.most.minus(quality.least).toNanos();
      delayNs = quality.least.toNanos() + random.nextLong(spreadNs + 1);
    }
    timer.schedule(delayNs, arrival);
  }
}
