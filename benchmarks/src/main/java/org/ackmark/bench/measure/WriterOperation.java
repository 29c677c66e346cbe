package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.Optional;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.KeyValue;

/**
 * An operation that a benchmark writer repeats, such as a commit or a put. Blocks until it is done.
 * Thread-safe.
 */
@FunctionalInterface
public interface WriterOperation {
  void once(Writer writer) throws IOException, InterruptedException;

  /** Returns the operation commit, append, store-put, store-get, store-scan or store-mix. */
  static WriterOperation named(String work, Target target) {

    return switch (work) {
      case ClosedLoop.COMMIT -> commit(target);
      case "append" -> append(target);
      case "store-put" -> put(target);
      case "store-get" -> get(target);
      case "store-scan" -> scan(target);
      case "store-mix" -> mix(target);
      default -> throw new IllegalArgumentException("work=" + work);
    };
  }

  /** Appends a record and waits until it is acknowledged. */
  static WriterOperation commit(CommitTarget target) {
    return writer -> {
      long start = System.nanoTime();
      target.commit(target.append(writer.record()));
      writer.committed(writer.lastSize(), start, System.nanoTime());
    };
  }

  /** Appends a record without waiting for its acknowledgement. */
  static WriterOperation append(Target target) {
    return writer -> {
      long start = System.nanoTime();
      target.append(writer.record());
      writer.operated(start, System.nanoTime());
    };
  }

  static WriterOperation put(Target target) {
    KeyValue store = target.opened().store();
    StoreKeys keys = target.keys();
    return writer -> {
      Bytes key = keys.key(writer.choose(keys.count()));
      Bytes value = writer.value();
      long start = System.nanoTime();
      while (target.isFull()) {
        Thread.sleep(1);
      }
      store.put(key, value);
      writer.committed(writer.lastSize(), start, System.nanoTime());
    };
  }

  static WriterOperation get(Target target) {
    KeyValue store = target.opened().store();
    StoreKeys keys = target.keys();
    return writer -> {
      Bytes key = keys.key(writer.choose(keys.count()));
      long start = System.nanoTime();
      requirePresent(store.get(key), key);
      writer.operated(start, System.nanoTime());
    };
  }

  static WriterOperation scan(Target target) {
    KeyValue store = target.opened().store();
    StoreKeys keys = target.keys();
    return writer -> {
      int first = writer.choose(keys.count());
      long start = System.nanoTime();
      keys.scan(store, first, StoreKeys.SCANNED);
      writer.operated(start, System.nanoTime());
    };
  }

  /** Gets in {@code getPercent} of 100 operations, puts otherwise. Only puts are timed. */
  static WriterOperation mix(Target target) {
    KeyValue store = target.opened().store();
    StoreKeys keys = target.keys();
    WriterOperation put = put(target);
    int getPercent = target.assignment().getPercent();

    return writer -> {
      if (writer.choose(100) >= getPercent) {
        put.once(writer);
        return;
      }
      Bytes key = keys.key(writer.choose(keys.count()));
      long start = System.nanoTime();
      requirePresent(store.get(key), key);
      writer.operatedBeside(start, System.nanoTime());
    };
  }

  private static void requirePresent(Optional<Bytes> value, Bytes key) throws IOException {
    if (value.isEmpty()) {
      throw new IOException("the store has lost key=" + key);
    }
  }
}
