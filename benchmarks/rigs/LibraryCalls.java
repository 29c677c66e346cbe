import org.ackmark.powerloss.PowerLossFileSystem;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.log.*;
import org.ackmark.quorum.net.*;
import org.ackmark.quorum.ratis.*;
import org.ackmark.quorum.register.*;
import org.ackmark.quorum.tcp.*;
import org.ackmark.wal.*;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.*;

static final LogOpener GROUP = LogOpener.of(WalOptions.of(Variant.GROUP));
static final List<NodeId> NODES =
    List.of(new NodeId(0, "athens"), new NodeId(1, "byzantium"), new NodeId(2, "cyrene"));
static final String RECORDS = "records=";
static final byte[] VALUE = new byte[1024];

Path folder;
int scale;

interface Call {
  void run() throws Exception;
}

interface NumberedCall {
  void run(int number) throws Exception;
}

/**
 * Makes the library calls that the manual shows, for timings.py, which has the class path.
 *
 * <p>The arguments are an empty directory and a factor for each pass over the calls. A line of the
 * output has the call, the size of its input and its seconds, with tabs between them. With {@code
 * records=N} in place of the factors, it only writes a log, as an input of {@code ackmark dump}.
 */
void main(String[] words) throws Exception {
  if (words[1].startsWith(RECORDS)) {
    try (Wal wal = Wal.open(Path.of(words[0]), WalOptions.of(Variant.GROUP))) {
      fill(wal, Integer.parseInt(words[1].substring(RECORDS.length())));
    }
    return;
  }
  for (int pass = 1; pass < words.length; pass++) {
    folder = Files.createDirectory(Path.of(words[0], "pass-" + pass));
    scale = Integer.parseInt(words[pass]);
    log(10_000 * scale);
    store(10_000 * scale);
    replicatedStore(100 * scale);
    logOverTcp(1_000 * scale);
    registers(100 * scale);
    ratis(20 * scale);
    powerLoss(2 * scale);
  }
}

void log(int records) throws Exception {
  Path data = folder.resolve("log");
  Path backup = folder.resolve("backup");
  try (Wal wal = Wal.open(data, WalOptions.of(Variant.GROUP))) {
    each("Wal.commit", records / 100, _ -> wal.commit(wal.append(ByteBuffer.wrap(VALUE))));
    time("Wal.commit with a listener", records, () -> fill(wal, records));
    time("Wal.replay", records, () -> wal.replay(wal.firstLsn(), (_, _) -> {}));
    each("Wal.replay of one record", records / 100, i -> {
      long lsn = 1 + i * 7919L % records;
      wal.replay(lsn, lsn, (_, _) -> {});
    });
    time("Wal.follow", records, () -> follow(wal));
    time("Backup.update", records, () -> Backup.update(wal, backup));
  }
  time("Wal.open and close", records, () -> Wal.open(data, WalOptions.of(Variant.GROUP)).close());
  try (Wal wal = Wal.open(data, WalOptions.of(Variant.GROUP))) {
    time("Wal.truncateBefore", records, () -> wal.truncateBefore(wal.durableLsn()));
  }
  time("Backup.check", records, () -> Backup.check(backup));
  time("Backup.restore", records, () -> Backup.restore(backup, folder.resolve("restored")));
}

void fill(Wal wal, int records) throws Exception {
  CompletableFuture<Void> done = new CompletableFuture<>();
  long lastLsn = wal.appendedLsn() + records;
  for (int i = 0; i < records; i++) {
    wal.commit(wal.append(ByteBuffer.wrap(VALUE)), (lsn, failure) -> {
      if (failure != null) {
        done.completeExceptionally(failure);
      } else if (lsn == lastLsn) {
        done.complete(null);
      }
    });
  }
  done.get();
}

/** Follows to the last record. Only an exception of the visitor ends that on an open log. */
void follow(Wal wal) throws Exception {
  long lastLsn = wal.durableLsn();
  try {
    wal.follow(wal.firstLsn(), Level.SYNCED, (lsn, _) -> {
      if (lsn == lastLsn) {
        throw new CancellationException();
      }
    });
  } catch (CancellationException _) {
    return;
  }
  throw new IllegalStateException("the log ended before lsn=" + lastLsn);
}

void store(int keys) throws Exception {
  Bytes value = Bytes.utf8("v".repeat(100));
  try (LogStore store = LogStore.open(disk("store"), GROUP, StoreOptions.DEFAULTS)) {
    time("LogStore.putAsync", keys, () ->
        CompletableFuture.allOf(
                IntStream.range(0, keys)
                    .mapToObj(i -> store.putAsync(key(i), value).toCompletableFuture())
                    .toArray(CompletableFuture[]::new))
            .get());
    each("LogStore.put", keys / 100, i -> store.put(key(i), value));
    each("LogStore.putIfNewer", keys / 100, i -> store.putIfNewer(key(i), value, 1L << 40));
    each("LogStore.write", keys / 100, i ->
        store.write(Batch.builder().put(key(i), value).delete(key(keys + i)).build()));
    each("LogStore.get", keys, i -> store.get(key(i)).orElseThrow());
    each("LogStore.scan", keys / 100, i -> store.scan(key(i), Bytes.EMPTY, 100));
    time("LogStore.snapshot", keys, store::snapshot);
    time("Backup.update of a store", keys, () -> Backup.update(store, disk("store-backup")));
  }
  time("LogStore.open and close", keys, () ->
      LogStore.open(disk("store"), GROUP, StoreOptions.DEFAULTS).close());
}

void replicatedStore(int puts) throws Exception {
  try (LocalNetwork network = new LocalNetwork();
      LocalTimer timer = new LocalTimer();
      Workers workers = Workers.threads("replicas");
      Replica second = Replica.open(disk("quorum-1"), GROUP, true, workers);
      Replica third = Replica.open(disk("quorum-2"), GROUP, true, workers)) {
    network.join(NODES.get(1), second);
    network.join(NODES.get(2), third);
    LogOpener log =
        QuorumWal.opener(
            cluster(network, timer, workers), GROUP, true, own -> network.join(NODES.get(0), own));
    try (LogStore store = LogStore.open(disk("quorum-0"), log, StoreOptions.DEFAULTS)) {
      each("LogStore.put on a QuorumWal", puts, i -> store.put(key(i), key(i)));
    }
  }
}

void logOverTcp(int records) throws Exception {
  Deque<AutoCloseable> opened = new ArrayDeque<>();
  Workers workers = Workers.threads("nodes");
  opened.push(workers);
  try (LocalTimer timer = new LocalTimer();
      TcpNetwork leader = tcp(NODES.getFirst());
      Replica own = Replica.open(disk("tcp-0"), GROUP, false, workers)) {
    for (NodeId node : NODES.subList(1, 3)) {
      Replica replica = Replica.open(disk("tcp-" + node.name()), GROUP, false, workers);
      TcpNetwork network = tcp(node);
      List.of(replica, network).forEach(opened::push);
      var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
      leader.reach(node, network.listen(anyPort, (_, _) -> replica));
    }
    try (QuorumWal log = QuorumWal.open(cluster(leader, timer, workers), own)) {
      time("QuorumWal.commit over TCP, with a listener", records, () -> fill(log, records));
      time("Backup.update of a QuorumWal", records, () -> Backup.update(log, disk("tcp-backup")));
    }
  }
  for (AutoCloseable each : opened) {
    each.close();
  }
  time("Replica.restore", records, () -> Replica.restore(disk("tcp-backup"), disk("tcp-new")));
}

TcpNetwork tcp(NodeId node) {
  return new TcpNetwork(node, TcpOptions.of("timings"), List.of(new LogCodec()), (peer, what) ->
      System.err.println(peer + ": " + what));
}

LogCluster cluster(Network network, LocalTimer timer, Workers workers) {
  return new LogCluster(
      NODES.getFirst(), NODES, Quorum.majority(3), network, timer, workers, LogOptions.DEFAULTS);
}

void registers(int puts) throws Exception {
  List<LogStore> copies = new ArrayList<>();
  NodeId client = new NodeId(3, "alice");
  RegisterOptions options = RegisterOptions.abd(NODES, Quorum.majority(3));
  try (LocalNetwork network = new LocalNetwork();
      LocalTimer timer = new LocalTimer();
      LogStore restarts = LogStore.open(disk("alice"), GROUP, StoreOptions.DEFAULTS)) {
    for (NodeId node : NODES) {
      copies.add(LogStore.open(disk("register-" + node.name()), GROUP, StoreOptions.DEFAULTS));
      network.join(node, new RegisterReplica(copies.getLast()));
    }
    network.join(client);
    try (var store =
        new RegisterStore(client, Incarnation.next(restarts), options, network, timer)) {
      each("RegisterStore.put", puts, i -> store.put(key(i), key(i)));
    }
  }
  for (LogStore copy : copies) {
    copy.close();
  }
}

void ratis(int puts) throws Exception {
  RatisGroup group = RatisGroup.onThisMachine("shop", 3);
  List<RatisReplica> replicas = new ArrayList<>();
  for (int i = 0; i < group.n(); i++) {
    replicas.add(RatisReplica.open(group, i, folder.resolve("ratis-" + i), RatisOptions.DEFAULTS));
  }
  try (RatisStore store = new RatisStore(group, RatisReads.LINEARIZABLE, Duration.ofSeconds(30))) {
    store.put(key(0), key(0)); // waits for the election
    each("RatisStore.put", puts, i -> store.put(key(i), key(i)));
  }
  for (RatisReplica replica : replicas) {
    replica.close();
  }
}

void powerLoss(int saves) throws Exception {
  PowerLossFileSystem disk = new PowerLossFileSystem();
  Path settings = Files.writeString(disk.getPath("/settings"), "old");
  disk.sync();
  time("PowerLossFileSystem.cutPowerDuring", saves, () ->
      disk.cutPowerDuring(
          () -> {
            for (int i = 0; i < saves; i++) {
              Path next = disk.getPath("/next");
              Files.writeString(next, "new", StandardOpenOption.CREATE, StandardOpenOption.SYNC);
              Files.move(next, settings, StandardCopyOption.ATOMIC_MOVE);
            }
          },
          found -> Files.readString(found.getPath("/settings"))));
}

Disk disk(String name) throws IOException {
  return new PosixDisk(folder.resolve(name));
}

Bytes key(int number) {
  return Bytes.utf8("key-" + number);
}

void each(String name, int count, NumberedCall call) throws Exception {
  time(name, count, () -> {
    for (int i = 0; i < count; i++) {
      call.run(i);
    }
  });
}

void time(String name, int size, Call call) throws Exception {
  long startNs = System.nanoTime();
  call.run();
  IO.println(name + "\t" + size + "\t" + (System.nanoTime() - startNs) / 1e9);
}
