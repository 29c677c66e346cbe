package org.ackmark.quorum.register;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.quorum.net.Timer;
import org.ackmark.wal.Level;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.ackmark.wal.store.KeyValue;

/**
 * Implements hinted handoff on a fallback node. It saves writes (hints) for unavailable replicas in
 * a dedicated store, and delivers them when the replicas are back. A hint is deleted when the
 * target replica has stored the write. A hint is synced before it is acknowledged, unless the store
 * is in memory. A hint may be sent twice, or after newer writes; this is harmless, because a
 * replica keeps only the write with the highest version tag.
 *
 * <p>Thread-safe. A call blocks only if a read from the underlying store blocks. Keeps at most
 * about {@link #MAX_HINTS} hints and refuses more.
 */
public final class HintStore implements Service, Closeable {
  /** The maximum number of hints that are kept; their keys are in memory. */
  public static final int MAX_HINTS = 100_000;

  /** The maximum number of hints that are sent to one replica at a time. */
  private static final int AT_ONCE = 64;

  private final NodeId self;
  private final Map<Integer, NodeId> targets = new TreeMap<>();
  private final KeyValue store;
  private final Network network;
  private final Timer timer;
  private final long replayEveryNs;
  private final ConcurrentSkipListSet<Bytes> index = new ConcurrentSkipListSet<>();
  private final AtomicInteger size = new AtomicInteger(); // of the index, whose own size() is slow
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final Set<Bytes> onTheirWay = new HashSet<>(); // sent in this period; guarded by itself
  private volatile boolean closed;

  /**
   * Opens the hints in {@code store}.
   *
   * @param store must not be used by anything else
   * @param replicas the replicas for which hints are kept
   * @param replayEveryNs time between attempts to reach a replica, in nanoseconds. One that answers
   *     gets its hints as fast as it takes them
   * @throws IOException when the store can't be read
   * @throws InterruptedException when interrupted while reading the store
   */
  public HintStore(
      NodeId self,
      Collection<NodeId> replicas,
      KeyValue store,
      Network network,
      Timer timer,
      long replayEveryNs)
      throws IOException, InterruptedException {
    if (replayEveryNs <= 0) {
      throw new IllegalArgumentException("replayEveryNs=" + replayEveryNs);
    }
    this.self = self;
    this.store = store;
    this.network = network;
    this.timer = timer;
    this.replayEveryNs = replayEveryNs;
    replicas.forEach(replica -> targets.put(replica.number(), replica));
    for (Entry entry : store.scan(Bytes.EMPTY, Bytes.EMPTY, Integer.MAX_VALUE)) {
      remember(entry.key());
    }
    replayLater();
  }

  /** The number of hints. */
  public int size() {
    return size.get();
  }

  private void remember(Bytes key) {
    if (index.add(key)) {
      size.incrementAndGet();
    }
  }

  private void forget(Bytes key) {
    if (index.remove(key)) {
      size.decrementAndGet();
    }
    synchronized (onTheirWay) {
      onTheirWay.remove(key);
    }
  }

  @Override
  public void handle(NodeId from, Message request, Replier replier) {
    if (!(request instanceof RegisterMessage.StoreHint hint)) {
      throw new IllegalArgumentException("request=" + request.getClass().getSimpleName());
    }
    if (closed || size() >= MAX_HINTS || !targets.containsKey(hint.target().number())) {
      replier.reply(
          new RegisterMessage.Refused(
              "the hinted handoff store is full, closed, or not configured for replica "
                  + hint.target()));
      return;
    }
    Bytes key = HintFormat.key(hint);
    store
        .writeAsync(Batch.put(key, HintFormat.value(hint.store())))
        .thenCompose(_ -> store.reach(Level.SYNCED))
        .whenComplete((level, failure) -> kept(hint, key, level, failure, replier));
  }

  private void kept(
      RegisterMessage.StoreHint hint, Bytes key, Level level, Throwable failure, Replier replier) {
    if (failure != null) {
      replier.reply(new RegisterMessage.Refused(failure.toString()));
      return;
    }
    remember(key);
    replayLater();
    replier.reply(new RegisterMessage.HintStored(hint.target(), level));
  }

  private void replayLater() {
    if (!closed && !index.isEmpty() && scheduled.compareAndSet(false, true)) {
      timer.schedule(replayEveryNs, this::replay);
    }
  }

  private void replay() {
    scheduled.set(false);
    synchronized (onTheirWay) {
      onTheirWay.clear();
    }
    targets.values().forEach(this::replayTo);
    replayLater();
  }

  /** Keeps the target's first hints on their way. */
  private void replayTo(NodeId target) {
    SortedSet<Bytes> hints =
        index.subSet(HintFormat.prefix(target.number()), HintFormat.prefix(target.number() + 1));
    List<Bytes> unsent = new ArrayList<>();
    synchronized (onTheirWay) {
      Iterator<Bytes> keys = hints.iterator();
      for (int i = 0; i < AT_ONCE && !closed && keys.hasNext(); i++) {
        Bytes key = keys.next();
        if (onTheirWay.add(key)) {
          unsent.add(key);
        }
      }
    }
    unsent.forEach(key -> handOver(target, key));
  }

  private void handOver(NodeId target, Bytes key) {
    Optional<Bytes> value = read(key);
    if (value.isPresent()) {
      network.send(
          self,
          target,
          HintFormat.store(key, value.get()),
          (from, reply) -> {
            if (reply instanceof RegisterMessage.Stored) {
              delete(target, key);
            }
          });
    }
  }

  /** Reads a hint. If the store can't be read, the hint stays for the next opening. */
  private Optional<Bytes> read(Bytes key) {
    try {
      return store.get(key);
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private void delete(NodeId target, Bytes key) {
    store
        .writeAsync(Batch.delete(key))
        .whenComplete((done, failure) -> {
          if (failure == null) {
            forget(key);
            replayTo(target);
          }
        });
  }

  /** Stops accepting and sending hints. Does not close the store, which belongs to the caller. */
  @Override
  public void close() {
    closed = true;
  }
}
