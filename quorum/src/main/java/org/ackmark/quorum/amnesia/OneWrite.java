package org.ackmark.quorum.amnesia;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.register.ReadRepair;
import org.ackmark.quorum.register.RegisterOptions;
import org.ackmark.quorum.register.RegisterReplica;
import org.ackmark.quorum.register.RegisterStore;
import org.ackmark.quorum.sim.Boot;
import org.ackmark.quorum.sim.LinkQuality;
import org.ackmark.quorum.sim.SimCluster;
import org.ackmark.quorum.sim.SimHost;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/**
 * A simulated cluster in which exactly the first W of N replicas acknowledged one write; the other
 * replicas never received it. Sets of replicas are represented as bit masks.
 *
 * <p>Replicas that must sync before they acknowledge ({@link Level#SYNCED}) use the {@code sync}
 * log variant. The other replicas use the {@code buffered} variant, which never syncs and is
 * therefore the worst case for data loss. Not thread-safe.
 */
final class OneWrite implements AutoCloseable {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes VALUE = Bytes.utf8("value");
  private static final Duration HOP = Duration.ofNanos(1_000); // much less than a sync
  private static final Duration MEETING = Duration.ofMillis(10); // several syncs
  private static final long SEED = 1; // no random numbers are used

  private final SimCluster cluster = new SimCluster(SEED, LinkQuality.steady(HOP));
  private final NodeId client;
  private final List<NodeId> replicas;
  private final Level lowest; // the quorum's level; a store with a higher one keeps to that
  private final Map<Integer, RegisterStore> readers = new HashMap<>(); // by R
  private SimHost clientHost;

  /** Performs the write. Each of the first W replicas acknowledges it at the level given for it. */
  OneWrite(int n, List<Level> levels) {
    replicas = IntStream.range(0, n).mapToObj(i -> new NodeId(i, "replica-" + i)).toList();
    client = new NodeId(n, "client");
    lowest = Collections.min(levels);
    for (int i = 0; i < n; i++) {
      cluster.add(replicas.get(i), replica(i < levels.size() ? levels.get(i) : Level.SYNCED));
    }
    cluster.add(
        client,
        host -> {
          clientHost = host;
          return Boot.client().start(host);
        });
    write(levels.size());
  }

  private static Boot replica(Level level) {
    return host -> {
      LogStore store =
          LogStore.open(
              host.disk("data"),
              host.logs(WalOptions.of(level == Level.SYNCED ? Variant.SYNC : Variant.BUFFERED)),
              StoreOptions.MANUAL.withLevel(level));
      return new Boot.Running(new RegisterReplica(store), store::close);
    };
  }

  private void write(int w) {
    RegisterStore writer = store(w, w);
    reachOnly((1 << w) - 1);
    cluster.await(writer.putAsync(KEY, VALUE));
  }

  /** Returns a coordinator that has met all replicas, so that it holds no request back. */
  private RegisterStore store(int r, int w) {
    Quorum quorum = new Quorum(replicas.size(), r, w, lowest);
    RegisterOptions options = RegisterOptions.lww(replicas, quorum, ReadRepair.NONE);
    RegisterStore store =
        new RegisterStore(client, 0, options, clientHost.network(), clientHost.timer());
    cluster.network().heal();
    cluster.await(store.readAsync(KEY));
    cluster.runFor(MEETING);
    return store;
  }

  /** Connects the client to these replicas only. */
  private void reachOnly(int mask) {
    cluster.network().heal();
    List<NodeId> others = new ArrayList<>(replicas);
    others.removeAll(chosen(mask));
    cluster.network().partition(List.of(client), others);
  }

  private List<NodeId> chosen(int mask) {
    return replicas.stream().filter(id -> (mask >> id.number() & 1) == 1).toList();
  }

  /** Cuts the power of these replicas at once, and starts them again. */
  void restart(int mask) {
    List<NodeId> unlucky = chosen(mask);
    unlucky.forEach(id -> cluster.node(id).crash(CrashClass.POWER));
    unlucky.forEach(id -> cluster.node(id).start());
  }

  /** Whether a read that exactly these replicas answer does not return the write. */
  boolean isMissedBy(int answering) {
    RegisterStore reader =
        readers.computeIfAbsent(Integer.bitCount(answering), r -> store(r, replicas.size()));
    reachOnly(answering);
    return cluster.await(reader.readAsync(KEY)).value().filter(VALUE::equals).isEmpty();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
