package org.ackmark.quorum.register;

import java.io.IOException;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.KeyValue;
import org.ackmark.wal.store.Versioned;

/**
 * One replica of a set of quorum-replicated registers. For each key, a local key-value store holds
 * the value with the highest version tag received. The replica acknowledges a write after the local
 * store has acknowledged it. The store's durability level ({@link
 * org.ackmark.wal.store.StoreOptions#withLevel}) therefore determines how durable a quorum write
 * is. Reads return only values that have reached that level.
 *
 * <p>Thread-safe. A call blocks only if a read from the local store blocks.
 */
public final class RegisterReplica implements Service {
  private final KeyValue store;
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
   * @param store must not be written by anything else. Nothing checks that it is this node's, so an
   *     empty, foreign or restored store can hide acknowledged writes
   * @param hints receives the hints, for example a {@link HintStore}
   */
  public RegisterReplica(KeyValue store, Service hints) {
    this.store = store;
    this.hints = hints;
  }

  @Override
  public void handle(NodeId from, Message request, Replier replier) {
    switch (request) {
      case RegisterMessage.QueryTag query -> replier.reply(tag(query.key()));
      case RegisterMessage.Query query -> replier.reply(held(query.key()));
      case RegisterMessage.Store update -> store(update, replier);
      case RegisterMessage.StoreHint hint -> hints.handle(from, hint, replier);
      default ->
          throw new IllegalArgumentException("request=" + request.getClass().getSimpleName());
    }
  }

  private RegisterMessage tag(Bytes key) {
    return switch (held(key)) {
      case RegisterMessage.Held held -> new RegisterMessage.TagHeld(held.tag());
      case RegisterMessage refused -> refused;
    };
  }

  private RegisterMessage held(Bytes key) {
    try {
      Versioned versioned = store.read(key);
      return new RegisterMessage.Held(new Tag(versioned.version()), versioned.value());
    } catch (IOException e) {
      return new RegisterMessage.Refused(e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new RegisterMessage.Refused(e.toString());
    }
  }

  /**
   * Stores a value. Visible values are acknowledged, so a tag that is already held needs no new
   * record.
   */
  private void store(RegisterMessage.Store update, Replier replier) {
    if (held(update.key()) instanceof RegisterMessage.Held held
        && !held.tag().isOlderThan(update.tag())) {
      replier.reply(new RegisterMessage.Stored());
      return;
    }
    store
        .writeAsync(batch(update))
        .whenComplete((newer, failure) ->
            replier.reply(
                failure == null
                    ? new RegisterMessage.Stored()
                    : new RegisterMessage.Refused(failure.toString())));
  }

  private static Batch batch(RegisterMessage.Store update) {
    long version = update.tag().version();
    return update
        .value()
        .map(value -> Batch.putIfNewer(update.key(), value, version))
        .orElseGet(() -> Batch.deleteIfNewer(update.key(), version));
  }
}
