package org.ackmark.quorum.sim;

import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Timer;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.store.LogOpener;

/**
 * The environment passed to a simulated node at start-up: its identity, its clock, the network and
 * its directories.
 */
public final class SimHost {
  private static final long SEGMENT_BYTES = 32 << 10;
  private static final int BUFFER_BYTES = 1 << 14;
  private static final long IDLE_MARK_NS = 1L << 60; // a mark would come from another thread

  private final SimNode node;
  private final SimTimer timer;

  SimHost(SimNode node, SimTimer timer) {
    this.node = node;
    this.timer = timer;
  }

  /** The node's identity. */
  public NodeId self() {
    return node.id();
  }

  /** The node's clock and timer. Tasks do not run after a crash. */
  public Timer timer() {
    return timer;
  }

  /** The network to the other nodes, and to the node itself. */
  public Network network() {
    return node.network;
  }

  /**
   * Returns one of the node's directories with any data from before the restart; initially empty.
   */
  public Disk disk(String name) {
    return node.disk(name);
  }

  /**
   * Returns an opener for logs whose listeners run in virtual time. The logs get small segments and
   * buffers and write no marks when idle, so that everything happens on the simulation's thread.
   * This works only for variants that write and sync on the caller's thread, such as {@code sync}
   * and {@code buffered}, and for {@code memory}.
   */
  public LogOpener logs(WalOptions options) {
    WalOptions small =
        options
            .withSegmentBytes(SEGMENT_BYTES)
            .withBufferBytes(BUFFER_BYTES)
            .withIdleMarkNs(IDLE_MARK_NS);
    return (disk, knownDurableLsn) ->
        new SimWal(
            Wal.open(disk, small.withKnownDurableLsn(knownDurableLsn)),
            timer,
            () -> node.speed,
            () -> node.bytesPerSecond);
  }
}
