package org.ackmark.quorum.register;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.Level;
import org.ackmark.wal.store.KeyValue;

/**
 * One replica of a set of quorum-replicated registers. For each key, a local key-value store holds
 * the value with the highest version tag received.
 *
 * <p>The replica acknowledges a write, and returns a value, only when the store has brought it to
 * the {@linkplain Quorum#level level of the coordinator's quorum}. If the store can't reach that
 * level, as one in memory can't, the replica refuses. If the store's own level is higher, writes
 * wait for that one.
 *
 * <p>The store also holds the replica's identity, under one reserved key. A replica that starts on
 * an empty store in place of a lost one does not count until a coordinator has filled it from the
 * others. A store of another node or another set never counts. See {@link
 * RegisterStore#checkReplicas}.
 *
 * <p>Thread-safe. A call blocks only if a read from the local store blocks, or its buffer is full.
 */
public final class RegisterReplica implements Service {
  private final LocalCopy copy;
  private final Service hints;

  /** Creates a replica that keeps no hints. */
  public RegisterReplica(KeyValue store) {
    this(
        store,
        (from, request, replier) ->
            replier.reply(new RegisterMessage.Refused("this node keeps no hints")));
  }

  /**
   * Creates a replica that passes on {@link RegisterMessage.StoreHint} messages.
   *
   * @param store must not be written by anything else, and must support {@link KeyValue#export} and
   *     {@link KeyValue#reach}
   * @param hints receives the hints, for example a {@link HintStore}
   */
  public RegisterReplica(KeyValue store, Service hints) {
    this.copy = new LocalCopy(store);
    this.hints = hints;
  }

  /**
   * Allows a store that replaces a lost one to be filled from the replicas that are left, even if
   * they are too few to hold every acknowledged write. <b>Writes that they lack are lost.</b> This
   * is needed with W = 1, or after several losses at once. Blocks until the consent is synced; it
   * lasts until the store has been filled.
   *
   * @throws IllegalArgumentException when the store is not empty, and has not been replaced either
   * @throws IOException when the store fails
   */
  public static void acceptLoss(KeyValue store) throws IOException, InterruptedException {
    LocalCopy copy = new LocalCopy(store);
    Identity identity = Stages.await(copy.identified());
    if (identity.generation() > 0 && !identity.isBehind()) {
      throw new IllegalArgumentException(
          "store="
              + store
              + " has been filled already, or was never lost; accept a loss only on an empty one");
    }
    Stages.await(copy.changed(Identity::acceptingLoss));
  }

  /**
   * Releases a store from its set, and keeps its registers. The next set that it joins takes it on
   * trust, so do this for all replicas at once, while they and their coordinators are stopped.
   * Blocks until the change is synced.
   *
   * @throws IOException when the store fails
   */
  public static void forgetIdentity(KeyValue store) throws IOException, InterruptedException {
    Stages.await(new LocalCopy(store).forgetIdentity());
  }

  @Override
  public void handle(NodeId from, Message request, Replier replier) {
    if (request instanceof RegisterMessage.StoreHint hint) {
      hints.handle(from, hint, replier);
      return;
    }
    LocalCopy.reading(() -> answer(request))
        .whenComplete((reply, failure) ->
            replier.reply(
                failure == null
                    ? reply
                    : new RegisterMessage.Refused(Stages.cause(failure).toString())));
  }

  private CompletionStage<Message> answer(Message request)
      throws IOException, InterruptedException {
    return switch (request) {
      case RegisterMessage.Addressed addressed -> addressed(addressed);
      case RegisterMessage.Query query when query.equals(Upkeep.DESCRIBE) -> described();
      case RegisterMessage.Query _, RegisterMessage.QueryTag _, RegisterMessage.Store _ ->
          unaddressed(request);
      case Upkeep.Enrol enrol ->
          copy.changed(identity -> identity.enrolled(enrol)).thenApply(Upkeep.Described::new);
      case Upkeep.Fill fill ->
          copy.fill(fill)
              .thenCompose(
                  after -> after.isPresent() ? done(new Upkeep.Filled(after.get())) : described());
      default -> throw unknown(request);
    };
  }

  private CompletionStage<Message> described() {
    return copy.identified().thenApply(Upkeep.Described::new);
  }

  /**
   * Serves a request if the coordinator knows this replica's present identity, and otherwise tells
   * it that. The second check matters: if this replica has learned meanwhile that another is being
   * filled, the pages may lack this write, and the coordinator must not count the lost directory.
   */
  private CompletionStage<Message> addressed(RegisterMessage.Addressed addressed)
      throws IOException, InterruptedException {
    if (!isKnownTo(addressed)) {
      return described();
    }
    return serve(addressed.request(), addressed.level(), addressed.level())
        .thenCompose(
            reply -> LocalCopy.reading(() -> isKnownTo(addressed) ? done(reply) : described()));
  }

  private boolean isKnownTo(RegisterMessage.Addressed addressed)
      throws IOException, InterruptedException {
    return copy.identity().filter(identity -> identity.stamp() == addressed.stamp()).isPresent();
  }

  /**
   * Serves a hint, or a coordinator of 1.4.0 during an upgrade. Neither names a level, so they get
   * the highest that the store has.
   */
  private CompletionStage<Message> unaddressed(Message request)
      throws IOException, InterruptedException {
    Optional<Identity> identity = copy.identity();
    if (identity.isEmpty()) { // otherwise a hint would make an empty store look inherited
      return copy.identified().thenCompose(_ -> LocalCopy.reading(() -> unaddressed(request)));
    }
    return identity.get().isBehind() && !(request instanceof RegisterMessage.Store)
        ? done(new RegisterMessage.Refused("this replica has not been filled yet"))
        : serve(request, Level.SYNCED, Level.RECEIVED);
  }

  /** A value that is read waits for the level too, because the reader counts it as a copy. */
  private CompletionStage<Message> serve(Message request, Level wanted, Level least)
      throws IOException, InterruptedException {
    return switch (request) {
      case RegisterMessage.QueryTag query ->
          done(new RegisterMessage.TagHeld(copy.held(query.key()).tag()));
      case RegisterMessage.Query query -> atLevel(copy.held(query.key()), wanted, least);
      case RegisterMessage.Store update ->
          copy.store(update).thenCompose(_ -> atLevel(new RegisterMessage.Stored(), wanted, least));
      case Upkeep.Scan scan ->
          done(
              copy.identity().filter(own -> own.roster().isCurrent(scan.seat())).isPresent()
                  ? copy.page(scan.from()).within(scan.maxBytes())
                  : new RegisterMessage.Refused("this replica has not learned of the loss yet"));
      default -> throw unknown(request);
    };
  }

  private CompletionStage<Message> atLevel(Message reply, Level wanted, Level least) {
    return copy.reach(wanted)
        .thenApply(reached ->
            reached.compareTo(least) >= 0
                ? reply
                : new RegisterMessage.Refused(
                    "the quorum has level=%s, but this replica's store reaches only %s"
                        .formatted(least, reached)));
  }

  private static CompletionStage<Message> done(Message reply) {
    return CompletableFuture.completedStage(reply);
  }

  private static IllegalArgumentException unknown(Message request) {
    return new IllegalArgumentException("request=" + request.getClass().getSimpleName());
  }
}
