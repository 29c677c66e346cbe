package org.example;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.log.LogCluster;
import org.ackmark.quorum.log.LogOptions;
import org.ackmark.quorum.log.QuorumWal;
import org.ackmark.quorum.log.Replica;
import org.ackmark.quorum.log.Workers;
import org.ackmark.quorum.net.LocalNetwork;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/** Demonstrates a write-ahead log, a key-value store and a store with three replicas. The program fails if any of the three loses data. */
public final class Example {
  private static final Bytes KEY = Bytes.utf8("cost");

  private Example() {}

  /** Takes the label of a variant, such as {@code group}, and a directory. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Variant variant = Variant.labelled(args[0]).orElseThrow();
    Path directory = Path.of(args[1]);
    // a segment has 64 MiB unless told otherwise, much more than this program writes
    WalOptions options = WalOptions.of(variant).withSegmentBytes(1 << 20);
    useLog(directory.resolve("log"), options);
    useStore(directory.resolve("store"), LogOpener.of(options));
    useReplicas(directory.resolve("replicas"), LogOpener.of(options));
    System.out.println(variant.label() + ": the log, the store and the replicas kept everything");
  }

  private static void useLog(Path directory, WalOptions options)
      throws IOException, InterruptedException {
    long lsn;
    try (Wal log = Wal.open(directory, options)) {
      lsn = log.append(ByteBuffer.wrap("120".getBytes(StandardCharsets.UTF_8)));
      log.commit(lsn); // from here on the record survives what log.guarantee() says
    }
    try (Wal log = Wal.open(directory, options)) {
      long last =
          log.replay(
              log.firstLsn(),
              (l, record) ->
                  System.out.println("record " + l + ": " + StandardCharsets.UTF_8.decode(record)));
      require(last == lsn, "the log ends at " + last + ", not at " + lsn);
    }
  }

  private static void useStore(Path directory, LogOpener log)
      throws IOException, InterruptedException {
    PosixDisk disk = new PosixDisk(directory);
    try (LogStore store = LogStore.open(disk, log, StoreOptions.DEFAULTS)) {
      store.put(KEY, Bytes.utf8("120"));
      store.snapshot(); // the log before it is no longer needed
      store.put(KEY, Bytes.utf8("90"));
    }
    try (LogStore store = LogStore.open(disk, log, StoreOptions.DEFAULTS)) {
      requireValue("90", store);
    }
  }

  /** The replicas are in one process here; between hosts, take a TcpNetwork. */
  private static void useReplicas(Path directory, LogOpener copies)
      throws IOException, InterruptedException {
    NodeId athens = new NodeId(0, "athens"); // leads
    NodeId byzantium = new NodeId(1, "byzantium");
    NodeId cyrene = new NodeId(2, "cyrene");
    try (LocalNetwork network = new LocalNetwork();
        LocalTimer timer = new LocalTimer();
        Workers workers = Workers.threads("followers");
        Replica second = replica(directory, byzantium, copies, workers);
        Replica third = replica(directory, cyrene, copies, workers)) {
      network.join(byzantium, second);
      network.join(cyrene, third);
      LogCluster cluster =
          new LogCluster(
              athens,
              List.of(athens, byzantium, cyrene),
              Quorum.majority(3),
              network,
              timer,
              Workers.threads("leader"),
              LogOptions.DEFAULTS);
      LogOpener log = QuorumWal.opener(cluster, copies, true, own -> network.join(athens, own));
      try (LogStore store =
          LogStore.open(new PosixDisk(directory.resolve("athens")), log, StoreOptions.DEFAULTS)) {
        store.put(KEY, Bytes.utf8("120")); // returns when two of three replicas have synced it
        network.leave(cyrene);
        store.put(KEY, Bytes.utf8("90")); // two replicas are enough
        requireValue("90", store);
      }
    }
  }

  private static Replica replica(Path directory, NodeId node, LogOpener copies, Workers workers)
      throws IOException {
    return Replica.open(new PosixDisk(directory.resolve(node.name())), copies, true, workers);
  }

  private static void requireValue(String expected, LogStore store) throws IOException {
    Optional<Bytes> value = store.get(KEY);
    require(value.equals(Optional.of(Bytes.utf8(expected))), "the store holds " + value);
  }

  private static void require(boolean kept, String otherwise) {
    if (!kept) {
      throw new IllegalStateException(otherwise);
    }
  }
}
