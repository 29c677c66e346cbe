package org.ackmark.bench.quorum;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.Nodes;
import org.ackmark.bench.replicas.ReplicaStarter;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.node.ReplicaConfig;
import org.ackmark.bench.replicas.node.StampMessage;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Timer;
import org.ackmark.quorum.register.ReadRepair;
import org.ackmark.quorum.register.RegisterMessage;
import org.ackmark.quorum.register.RegisterOptions;
import org.ackmark.quorum.register.RegisterStore;
import org.ackmark.results.model.Reason;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;

/**
 * Measures stale reads on last-writer-wins registers with N replicas. A single client writes a
 * value, waits for W acknowledgements, and then reads from R replicas without read repair. Not
 * thread-safe.
 *
 * <p>The client does not host a replica, because a local replica would always answer first. The
 * client starts the next write only when every replica has answered both the previous write and the
 * read, so writes never overlap.
 */
final class StaleRegisters implements AutoCloseable {
  private static final Bytes KEY = Bytes.utf8("k");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Rounds until the code is compiled here and in each replica; they are not counted. */
  private static final int COLD_ROUNDS = 100;

  private static final long COLD_NS = 3_000_000_000L;

  private final StaleReport.Setting setting;
  private final Replication replication;
  private final LocalTimer timer = new LocalTimer();
  private final Nodes nodes;
  private final TimedNetwork network;
  private final RegisterStore store;
  private final List<ClockOffsetEstimator> clocks; // one for each replica
  private long written;

  /**
   * Opens the replicas. Blocks until they are open.
   *
   * @param directory directory in which each replica on this machine has a directory
   * @param hosts hosts of the replicas on other machines; null for none
   */
  StaleRegisters(StaleReport.Setting setting, Path directory, Disks disks, Hosts hosts)
      throws IOException, InterruptedException {
    this.setting = setting;
    this.replication = setting.replication();
    WalOptions options = WalOptions.of(setting.variant());
    long lagNs = setting.lagNs();
    this.nodes =
        ReplicaStarter.nodes(replication, 1 + replication.quorum().n(), directory, disks, hosts);
    openAll(
        new ReplicaConfig(
            ReplicaConfig.Role.REGISTERS, options, replication.quorum().level(), false));
    Network links = Replicas.emulated(replication.link(), nodes.network(), timer);
    NodeId first = nodes.elsewhere().getFirst();
    network = new TimedNetwork(lagNs == 0 ? links : new LaggingReplica(links, timer, first, lagNs));
    RegisterOptions registers =
        RegisterOptions.lww(nodes.elsewhere(), replication.quorum(), ReadRepair.NONE);
    store = new RegisterStore(nodes.here(), 0, registers.withTimeout(TIMEOUT), network, timer);
    clocks = nodes.elsewhere().stream().map(_ -> new ClockOffsetEstimator()).toList();
  }

  private void openAll(ReplicaConfig part) throws IOException, InterruptedException {
    try {
      nodes.serve((_, _, _) -> {}); // clients receive no requests
      for (NodeId node : nodes.elsewhere()) {
        nodes.open(node, part);
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (timer;
          nodes) {
        throw e;
      }
    }
  }

  /**
   * Measures the reads for each delay. Blocks until all are done. The order of the delays is random
   * in each round, so that a machine that becomes slower affects all alike.
   *
   * @param aftersNs delays between acknowledgement and read, without duplicates
   * @param valueBytes size of a value, at least 8
   * @throws IOException if a replica does not answer in time
   */
  StaleReport measure(List<Long> aftersNs, int reads, int valueBytes)
      throws IOException, InterruptedException {
    RandomBytes values = new RandomBytes(valueBytes);
    long seed = setting.seed();
    Random random = new Random(seed);
    long startNs = System.nanoTime();
    for (int i = 0; i < COLD_ROUNDS && System.nanoTime() - startNs < COLD_NS; i++) {
      trial(aftersNs.get(i % aftersNs.size()), values);
    }
    NavigableMap<Long, List<StaleStep.Trial>> trials = new TreeMap<>();
    aftersNs.forEach(after -> trials.put(after, new ArrayList<>()));
    List<Long> round = new ArrayList<>(trials.keySet());
    for (int i = 0; i < reads; i++) {
      Collections.shuffle(round, random);
      for (long afterNs : round) {
        trials.get(afterNs).add(trial(afterNs, values));
      }
    }
    return new StaleReport(
        setting, trials.keySet().stream().map(after -> step(after, trials, seed)).toList());
  }

  /**
   * Predicts only from the neighbouring delays, because replicas react slower after a longer idle
   * time.
   */
  private StaleStep step(
      long afterNs, NavigableMap<Long, List<StaleStep.Trial>> trials, long seed) {
    List<StaleStep.Trial> others =
        Stream.of(trials.lowerKey(afterNs), trials.higherKey(afterNs))
            .filter(Objects::nonNull)
            .flatMap(neighbour -> trials.get(neighbour).stream())
            .toList();
    return StaleStep.of(replication.quorum(), afterNs, trials.get(afterNs), others, seed);
  }

  /** Returns random bytes that begin with a number, so that no older value equals them. */
  static Bytes numbered(RandomBytes values, long number) {
    ByteBuffer random = values.next();
    return Bytes.of(ByteBuffer.allocate(random.remaining()).put(random).putLong(0, number).flip());
  }

  private StaleStep.Trial trial(long afterNs, RandomBytes values)
      throws IOException, InterruptedException {
    Bytes value = numbered(values, ++written);
    TimedNetwork.Answers answers = network.next(nodes.elsewhere());
    boolean stale =
        awaited(
            store
                .writeAsync(Batch.put(KEY, value))
                .thenCompose(_ -> waited(afterNs))
                .thenCompose(_ -> store.readAsync(KEY))
                .thenApply(found -> !found.value().equals(Optional.of(value))));
    answers.awaitAll(TIMEOUT.toNanos());
    List<TimedExchange> writes = new ArrayList<>();
    List<TimedExchange> reads = new ArrayList<>();
    for (int i = 0; i < clocks.size(); i++) {
      long aheadNs = clocks.get(i).aheadNs(answers.reads().get(i));
      writes.add(answers.writes().get(i).here(aheadNs));
      reads.add(answers.reads().get(i).here(aheadNs));
    }
    return StaleStep.Trial.of(replication.quorum().w(), writes, reads, stale);
  }

  private CompletionStage<Void> waited(long afterNs) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    if (afterNs == 0) {
      over.complete(null); // the thread that received the acknowledgement sends the read
    } else {
      timer.schedule(afterNs, () -> over.complete(null));
    }
    return over;
  }

  private static <T> T awaited(CompletionStage<T> stage) throws IOException, InterruptedException {
    try {
      return stage.toCompletableFuture().get(2 * TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw new NodeException("a write or the following read failed: " + e.getCause().getMessage());
    } catch (TimeoutException e) {
      throw new NodeException("a write or the following read timed out: " + Reason.of(e));
    }
  }

  @Override
  public void close() throws IOException {
    Closing.all("a replica", List.of(store, nodes, timer));
  }

  /**
   * A network that delays the writes to one replica, but not the reads. That replica answers reads
   * as fast as the others, but with older values. Label results as emulated. Thread-safe.
   */
  private record LaggingReplica(Network network, Timer timer, NodeId replica, long lagNs)
      implements Network {
    @Override
    public void send(NodeId from, NodeId to, Message request, ReplyListener listener) {
      if (to.equals(replica)
          && request
              instanceof
              StampMessage.Ask(RegisterMessage.Addressed(_, _, RegisterMessage.Store _))) {
        timer.schedule(lagNs, () -> network.send(from, to, request, listener));
      } else {
        network.send(from, to, request, listener);
      }
    }
  }
}
