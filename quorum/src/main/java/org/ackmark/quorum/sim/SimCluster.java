package org.ackmark.quorum.sim;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.concurrent.CompletionStage;
import org.ackmark.quorum.net.NodeId;

/**
 * A deterministic simulation of a cluster that runs entirely on the caller's thread. Nodes run only
 * while the caller advances virtual time with {@link #runFor} or {@link #await}.
 *
 * <pre>{@code
 * try (SimCluster cluster = new SimCluster(seed, LinkQuality.steady(Duration.ofMillis(1)))) {
 *   SimNode athens = cluster.add(new NodeId(0, "athens"), host -> ...);
 *   cluster.await(store.putAsync(key, value));
 *   athens.crash(CrashClass.POWER);
 * }
 * }</pre>
 */
public final class SimCluster implements AutoCloseable {
  /** The virtual time after which {@link #await} fails. */
  public static final Duration PATIENCE = Duration.ofHours(1);

  private final EventLoop loop = new EventLoop();
  private final FaultCounts faults = new FaultCounts();
  private final SimNetwork network;

  /** Creates a cluster without nodes. */
  public SimCluster(long seed, LinkQuality quality) {
    this.network = new SimNetwork(loop, quality, faults, seed);
  }

  /**
   * Adds a machine and starts it.
   *
   * @throws IllegalArgumentException when the cluster has a node with this number
   */
  public SimNode add(NodeId id, Boot boot) {
    SimNode node = new SimNode(id, boot, loop, network, faults);
    if (network.nodes.putIfAbsent(id, node) != null) {
      throw new IllegalArgumentException("node=" + id + " number=" + id.number() + " is taken");
    }
    node.start();
    return node;
  }

  /** The loop that runs the cluster in virtual time. */
  public EventLoop loop() {
    return loop;
  }

  /** The network that carries the messages. */
  public SimNetwork network() {
    return network;
  }

  /** The counts of faults that had an effect. */
  public FaultCounts faults() {
    return faults;
  }

  /** The machines, in the order of their numbers. */
  public Collection<SimNode> nodes() {
    return Collections.unmodifiableCollection(network.nodes.values());
  }

  /**
   * Returns a machine.
   *
   * @throws IllegalArgumentException when it is not in the cluster
   */
  public SimNode node(NodeId id) {
    return network.node(id);
  }

  /** Advances virtual time by this duration. */
  public void runFor(Duration span) {
    loop.runFor(span);
  }

  /**
   * Advances virtual time until the stage is complete, and returns its result.
   *
   * @throws java.util.concurrent.CompletionException when the stage fails
   * @throws IllegalStateException when nothing is left to do, or {@link #PATIENCE} has passed,
   *     before the stage is complete
   */
  public <T> T await(CompletionStage<T> stage) {
    var outcome = stage.toCompletableFuture();
    if (!loop.runUntil(outcome::isDone, PATIENCE)) {
      throw new IllegalStateException(
          "atNs=" + loop.nowNs() + ": the awaited operation did not complete");
    }
    return outcome.join();
  }

  /** Stops every node. Syncs nothing. */
  @Override
  public void close() {
    network.nodes.values().forEach(SimNode::end);
  }
}
