package org.ackmark.quorum.register;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Timer;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Change;
import org.ackmark.wal.store.Entry;
import org.ackmark.wal.store.KeyValue;
import org.ackmark.wal.store.Versioned;

/**
 * A leaderless key-value store that coordinates quorum reads and writes on N replicas. Each key is
 * a register, replicated either by the ABD (Attiya, Bar-Noy and Dolev) protocol or by the
 * last-writer-wins (LWW) protocol.
 *
 * <p>A write first chooses a version tag. With ABD, it queries R replicas and chooses a tag higher
 * than all tags returned. With LWW, it takes the tag from the wall clock. The write is then sent to
 * all replicas, and completes when W replicas have acknowledged it. A read queries R replicas and
 * returns the value with the highest tag. If read repair is enabled, the read also updates stale
 * replicas.
 *
 * <p>The first operation also asks the replicas for their identities, which takes one round trip.
 * In a new set it takes three, each with a sync, and needs a majority of the replicas. A replica
 * that has lost its directory is filled in the background, and counts again after that.
 *
 * <p>Every operation ends within the timeout. If too few replicas answer, it fails with a {@link
 * QuorumNotReachedException}. A write that fails like this may still take effect, unless the
 * exception reports that the value was never sent. Under LWW, even a write that succeeded may have
 * been dropped in favour of an older one; see {@link Protocol#LWW}.
 *
 * <p>Read/write registers can't implement consensus (Herlihy, TOPLAS 13(1), 1991), so a write can't
 * depend atomically on the previous value. Conditional writes, batches of several keys and scans
 * therefore throw {@link UnsupportedOperationException}.
 *
 * <p>Thread-safe. It starts no thread. Asynchronous calls never block. They complete on a network
 * thread or a timer thread, which callbacks must not block. The blocking methods depend on those
 * threads, and so must not be called on them.
 */
public final class RegisterStore implements KeyValue {
  /** The longest key in bytes; it must fit into a hint. */
  public static final int MAX_KEY_BYTES = KeyValue.MAX_KEY_BYTES - HintFormat.KEY_BYTES;

  /** The longest value in bytes; it must fit into a hint. */
  public static final int MAX_VALUE_BYTES = KeyValue.MAX_VALUE_BYTES - HintFormat.VALUE_BYTES;

  private static final HedgeDelay AT_ONCE = HedgeDelay.of(new Hedging.AllAtOnce());

  private final CoordinatorContext means;
  private final Tagging tagging;
  private final Repair repair;
  private final Hinting hinting;
  private final HedgeDelay hedge;
  private volatile boolean closed;

  /**
   * Creates a coordinator on the node {@code self}, which may also be a replica.
   *
   * @param self its number identifies the writer in tags; no other coordinator may use it
   * @param incarnation the number of this start from {@link Incarnation#next}; 0 for LWW, which
   *     does not need it
   * @throws IllegalArgumentException when {@code self} or {@code incarnation} does not fit into a
   *     tag
   */
  public RegisterStore(
      NodeId self, int incarnation, RegisterOptions options, Network network, Timer timer) {
    int min = options.protocol() == Protocol.ABD ? 1 : 0;
    if (incarnation < min || incarnation > Tag.MAX_INCARNATION) {
      throw new IllegalArgumentException("incarnation=" + incarnation);
    }
    CoordinatorContext means = new CoordinatorContext(self, options, network, timer);
    TagGenerator guard = new TagGenerator(self.number(), incarnation);
    this(means, Tagging.of(means, guard), Repair.of(means));
  }

  /** Creates a coordinator with other strategies, for tests. */
  RegisterStore(CoordinatorContext means, Tagging tagging, Repair repair) {
    if (means.self().number() > Tag.MAX_WRITER) {
      throw new IllegalArgumentException("writer=" + means.self().number());
    }
    this.means = means;
    this.tagging = tagging;
    this.repair = repair;
    this.hinting = new Hinting(means);
    this.hedge = HedgeDelay.of(means.options().hedging());
  }

  /** The options of this coordinator. */
  public RegisterOptions options() {
    return means.options();
  }

  /**
   * Asks every replica whether it counts, without blocking, and starts to fill those that have lost
   * their directories. The stage completes when all count, or else after the timeout.
   *
   * @return the replicas that do not count or do not answer, each with the reason
   */
  public CompletionStage<Map<NodeId, String>> checkReplicas() {
    if (closed) {
      return CompletableFuture.failedStage(closedFailure());
    }
    List<NodeId> replicas = means.options().replicas();
    Round<RegisterMessage.TagHeld> round =
        new Round<>(means, Phase.QUERY_TAG, RegisterMessage.TagHeld.class, replicas.size());
    round.allowSubstitutes(); // so that one refusal does not cut the others' time short
    return round
        .ask(new RegisterMessage.QueryTag(Identity.KEY), replicas, AT_ONCE, means.deadlineNs())
        .handle((_, _) -> {
          Map<NodeId, String> problems = means.members().problems();
          replicas.forEach(replica ->
              round.silence(replica).ifPresent(why -> problems.putIfAbsent(replica, why)));
          return problems;
        });
  }

  /**
   * Reads a key without blocking.
   *
   * @return the value with the highest tag that R replicas hold; the tag is the version. The stage
   *     fails with a {@link QuorumNotReachedException} when too few replicas answer, or when the
   *     read must wait for a repair that is lost
   */
  public CompletionStage<Versioned> readAsync(Bytes key) {
    checkKey(key);
    if (closed) {
      return CompletableFuture.failedStage(closedFailure());
    }
    long deadlineNs = means.deadlineNs();
    long losses = means.members().losses();
    Round<RegisterMessage.Held> round =
        new Round<>(means, Phase.QUERY, RegisterMessage.Held.class, means.options().quorum().r());
    return Stages.plain(
        round
            .ask(new RegisterMessage.Query(key), means.options().replicas(), hedge, deadlineNs)
            .thenCompose(
                answers -> repaired(new Reading(key, answers, losses), round, deadlineNs)));
  }

  private CompletionStage<Versioned> repaired(
      Reading reading, Round<RegisterMessage.Held> round, long deadlineNs) {
    round.whenLate((replica, held) -> repair.repairUnawaited(reading, replica, held));
    return repair.repair(reading, deadlineNs).thenApply(done -> reading.versioned());
  }

  /**
   * {@inheritDoc} Blocks until R replicas have answered, and until the repair is done if the
   * options require it.
   */
  @Override
  public Versioned read(Bytes key) throws IOException, InterruptedException {
    return Stages.await(readAsync(key));
  }

  /**
   * {@inheritDoc} The batch must be one put or delete without a version. The stage completes with
   * true when W replicas hold the write or a newer one, at the quorum's level.
   */
  @Override
  public CompletionStage<Boolean> writeAsync(Batch batch) {
    Change change = only(batch);
    checkKey(change.key());
    Optional<Bytes> value = value(change);
    if (closed) {
      return CompletableFuture.failedStage(closedFailure());
    }
    long deadlineNs = means.deadlineNs();
    return Stages.plain(
        tagging
            .next(change.key(), deadlineNs)
            .thenCompose(
                tag -> store(new RegisterMessage.Store(change.key(), tag, value), deadlineNs)));
  }

  private CompletionStage<Boolean> store(RegisterMessage.Store store, long deadlineNs) {
    Round<RegisterMessage.Stored> round =
        new Round<>(means, Phase.STORE, RegisterMessage.Stored.class, means.options().quorum().w());
    hinting.watch(store, round);
    return round
        .ask(store, means.options().replicas(), AT_ONCE, deadlineNs)
        .thenApply(answers -> true);
  }

  /** {@inheritDoc} Blocks until W replicas have acknowledged the write. */
  @Override
  public boolean write(Batch batch) throws IOException, InterruptedException {
    return Stages.await(writeAsync(batch));
  }

  /** Not supported: a quorum can be asked only for a single register. */
  @Override
  public List<Entry> scan(Bytes from, Bytes to, int limit) {
    throw new UnsupportedOperationException("registers can't be scanned");
  }

  private static Change only(Batch batch) {
    if (batch.changes().size() != 1) {
      throw new UnsupportedOperationException(
          "changes=" + batch.changes().size() + ": registers support only one change per batch");
    }
    Change change = batch.changes().getFirst();
    if (change.version() != Change.UNVERSIONED) {
      throw new UnsupportedOperationException(
          "version=" + change.version() + ": a register can't be written conditionally");
    }
    return change;
  }

  private static void checkKey(Bytes key) {
    if (key.sizeBytes() == 0 || key.sizeBytes() > MAX_KEY_BYTES) {
      throw new IllegalArgumentException(
          "keyBytes=" + key.sizeBytes() + " is not within 1 to " + MAX_KEY_BYTES);
    }
    if (key.equals(Identity.KEY)) {
      throw new IllegalArgumentException("key=" + key + " is reserved for a replica's identity");
    }
  }

  private static Optional<Bytes> value(Change change) {
    if (!(change instanceof Change.Put put)) {
      return Optional.empty();
    }
    if (put.value().sizeBytes() > MAX_VALUE_BYTES) {
      throw new IllegalArgumentException(
          "valueBytes=" + put.value().sizeBytes() + " exceeds " + MAX_VALUE_BYTES);
    }
    return Optional.of(put.value());
  }

  private static IOException closedFailure() {
    return new IOException("the store is closed");
  }

  /**
   * Refuses later calls, and leaves the filling of replicas to other coordinators. Operations that
   * have begun end as usual.
   */
  @Override
  public void close() {
    closed = true;
    means.members().close();
  }
}
