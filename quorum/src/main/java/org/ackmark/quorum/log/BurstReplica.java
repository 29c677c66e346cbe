package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Level;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * A replica wrapper that performs group commit on the network thread, with one write and sync for
 * all requests that arrived together. This avoids thread handoffs, which take considerable time
 * compared with a sync on machines with few CPUs. The thread reads no requests during a sync, so
 * the next batch accumulates in the network buffers. Not thread-safe.
 */
final class BurstReplica implements Service {
  private record Awaited(long lsn, Level level, AckListener.Brief reached) {}

  private final Replica replica;
  private final List<Awaited> awaited = new ArrayList<>();

  BurstReplica(Replica replica) {
    this.replica = replica;
  }

  @Override
  public void handle(NodeId from, Message request, Replier replier) {
    Message inner =
        request instanceof LogRequest.Addressed addressed ? addressed.request() : request;
    if (!(inner instanceof LogRequest.Append)) {
      caughtUp(); // the request may truncate records that others still wait for
    }
    replica.handle(
        request, replier, (lsn, level, reached) -> awaited.add(new Awaited(lsn, level, reached)));
  }

  @Override
  public boolean borrows(Codec codec) {
    return replica.borrows(codec);
  }

  @Override
  public void caughtUp() {
    if (!awaited.isEmpty()) {
      List<Awaited> all = List.copyOf(awaited);
      awaited.clear(); // requests caused by these replies belong to the next burst
      for (Level level : Level.values()) {
        reach(level, all);
      }
    }
  }

  private void reach(Level level, List<Awaited> all) {
    long lastLsn = 0;
    for (Awaited each : all) {
      lastLsn = each.level == level ? Math.max(lastLsn, each.lsn) : lastLsn;
    }
    // A log that seldom syncs has much to write back, and later records need not wait for that.
    boolean seldom =
        level == Level.SYNCED
            && replica.log().level() != level
            && replica.log().writtenLsn() > replica.log().durableLsn();
    boolean delayed = level == Level.SYNCED && replica.log().delaysSyncs();
    if (seldom || delayed || replica.syncs().needsSeveral(lastLsn, level)) {
      all.stream().filter(each -> each.level == level).forEach(this::handOver);
      return;
    }
    IOException failure = lastLsn == 0 ? null : reach(lastLsn, level);
    for (Awaited each : all) {
      if (each.level == level) {
        each.reached.completed(each.lsn, failure);
      }
    }
  }

  /** Returns why the record did not reach the level, or null. */
  private IOException reach(long lsn, Level level) {
    try {
      Uninterrupted.run(() -> replica.log().await(lsn, level));
      return null;
    } catch (IOException e) {
      return e;
    } catch (
        IllegalArgumentException e) { // for example when a leader on this node has truncated it
      return new IOException(e.getMessage(), e);
    }
  }

  /**
   * Leaves long or delayed syncs to the log's thread, so that this one goes on answering the
   * leader.
   */
  private void handOver(Awaited request) {
    try {
      replica.syncs().await(request.lsn, request.level, request.reached);
    } catch (IOException e) {
      request.reached.completed(request.lsn, e);
    } catch (IllegalArgumentException e) {
      request.reached.completed(request.lsn, new IOException(e.getMessage(), e));
    }
  }
}
