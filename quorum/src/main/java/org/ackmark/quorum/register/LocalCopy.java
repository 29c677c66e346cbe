package org.ackmark.quorum.register;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.WireIn;
import org.ackmark.wal.Level;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Change;
import org.ackmark.wal.store.KeyValue;
import org.ackmark.wal.store.Versioned;

/**
 * One replica's registers and its {@link Identity}, in a local store. The identity changes only by
 * conditional writes, which are repeated if another came first, so no lock is needed. Thread-safe;
 * a call blocks only if the store blocks it.
 */
final class LocalCopy {
  private static final SecureRandom DIRECTORIES = new SecureRandom();

  /** The most registers that one page has. */
  private static final int PAGE_KEYS = 4096;

  private final KeyValue store;
  private final long newDirectory = DIRECTORIES.nextLong();
  private volatile Identity durable; // the last one known to be; null before the first

  LocalCopy(KeyValue store) {
    this.store = store;
  }

  /** A step that reads the store. */
  @FunctionalInterface
  interface Step<T> {
    CompletionStage<T> run() throws IOException, InterruptedException;
  }

  /** Runs a step, and lets the stage fail if the store does, or lacks an operation. */
  static <T> CompletionStage<T> reading(Step<T> step) {
    try {
      return step.run();
    } catch (IOException | UnsupportedOperationException e) {
      return CompletableFuture.failedStage(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return CompletableFuture.failedStage(e);
    }
  }

  RegisterMessage.Held held(Bytes key) throws IOException, InterruptedException {
    Versioned versioned = store.read(key);
    return new RegisterMessage.Held(new Tag(versioned.version()), versioned.value());
  }

  /** Completes when this tag or a higher one is visible. */
  CompletionStage<Boolean> store(RegisterMessage.Store update)
      throws IOException, InterruptedException {
    return isNewer(update)
        ? store.writeAsync(Batch.of(change(update)))
        : CompletableFuture.completedStage(false);
  }

  private boolean isNewer(RegisterMessage.Store update) throws IOException, InterruptedException {
    if (update.key().equals(Identity.KEY)) {
      throw new IOException("key=" + Identity.KEY + " is reserved");
    }
    return held(update.key()).tag().isOlderThan(update.tag());
  }

  private static Change change(RegisterMessage.Store update) {
    long version = update.tag().version();
    return update.value().isPresent()
        ? new Change.Put(update.key(), update.value().get(), version)
        : new Change.Delete(update.key(), version);
  }

  /** Brings all that is visible to the level, or as near to it as the store can. */
  CompletionStage<Level> reach(Level level) {
    return store.reach(level);
  }

  Upkeep.Page page(Bytes from) throws IOException, InterruptedException {
    List<Change> found = store.export(from, PAGE_KEYS + 1);
    List<RegisterMessage.Store> registers =
        found.stream()
            .limit(PAGE_KEYS)
            .filter(each -> each.version() != Change.UNVERSIONED)
            .filter(each -> !each.key().equals(Identity.KEY))
            .map(LocalCopy::register)
            .toList();
    return new Upkeep.Page(
        registers, found.size() > PAGE_KEYS ? found.getLast().key() : Bytes.EMPTY);
  }

  private static RegisterMessage.Store register(Change change) {
    return new RegisterMessage.Store(
        change.key(),
        new Tag(change.version()),
        change instanceof Change.Put put ? Optional.of(put.value()) : Optional.empty());
  }

  /** The identity that is visible now; empty if the store has none yet. */
  Optional<Identity> identity() throws IOException, InterruptedException {
    Versioned stored = store.read(Identity.KEY);
    Identity known = durable;
    if (known != null && known.revision() == stored.version()) {
      return Optional.of(known);
    }
    if (stored.value().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(IdentityFormat.identity(new WireIn(stored.value().get().toBuffer())));
    } catch (BadMessageException e) {
      throw new IOException("the replica's identity can't be read: " + e.getMessage(), e);
    }
  }

  /** Completes with the identity, when that is as durable as the store can make it. */
  CompletionStage<Identity> identified() {
    return changed(identity -> identity);
  }

  /** Like {@link #identified}, after a change. */
  CompletionStage<Identity> changed(UnaryOperator<Identity> change) {
    return reading(() -> {
      Optional<Identity> before = identity();
      if (before.isEmpty()) {
        Identity first = Identity.first(newDirectory, holdsRegisters());
        return write(first, List.of()).thenCompose(_ -> changed(change));
      }
      Identity after = change.apply(before.get());
      return after.equals(before.get())
          ? madeDurable(after)
          : write(after, List.of()).thenCompose(won -> won ? madeDurable(after) : changed(change));
    });
  }

  CompletionStage<Identity> forgetIdentity() {
    return changed(identity -> identity.forgotten(newDirectory));
  }

  private boolean holdsRegisters() throws IOException, InterruptedException {
    return !page(Bytes.EMPTY).registers().isEmpty();
  }

  /** Stores a page and the progress in one record. Completes empty if it is not the next page. */
  CompletionStage<Optional<Identity>> fill(Upkeep.Fill fill) {
    return reading(() -> {
      Optional<Identity> after = identity().flatMap(identity -> identity.filled(fill));
      if (after.isEmpty()) {
        return CompletableFuture.completedStage(after);
      }
      Map<Bytes, Change> newer = new TreeMap<>();
      for (RegisterMessage.Store register : fill.page().registers()) {
        if (isNewer(register)) {
          newer.put(register.key(), change(register));
        }
      }
      return write(after.get(), newer.values())
          .thenCompose(won -> won ? madeDurable(after.get()).thenApply(Optional::of) : fill(fill));
    });
  }

  private CompletionStage<Boolean> write(Identity identity, Collection<Change> registers) {
    Batch.Builder batch = Batch.builder();
    registers.forEach(batch::add);
    batch.add(new Change.Put(Identity.KEY, IdentityFormat.bytes(identity), identity.revision()));
    return store.writeAsync(batch.build());
  }

  /** Syncs at any level of the quorum: a forgotten identity would look like a lost directory. */
  private CompletionStage<Identity> madeDurable(Identity identity) {
    if (identity.equals(durable)) {
      return CompletableFuture.completedStage(identity);
    }
    return store
        .reach(Level.SYNCED)
        .thenApply(_ -> {
          durable = identity;
          return identity;
        });
  }
}
