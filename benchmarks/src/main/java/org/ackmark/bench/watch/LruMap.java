package org.ackmark.bench.watch;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** A bounded map that evicts the least recently used entry. */
final class LruMap<K, V> {
  private final SequencedMap<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);
  private final int maxEntries;
  private final Consumer<V> forget;

  /** Creates a map that passes each value that it forgets to {@code forget}. */
  LruMap(int maxEntries, Consumer<V> forget) {
    this.maxEntries = maxEntries;
    this.forget = forget;
  }

  /** Returns the value of a key; null if there is none. */
  V get(K key) {
    return entries.get(key);
  }

  V getOrCreate(K key, Function<K, V> create) {
    V value = entries.computeIfAbsent(key, create);
    if (entries.size() > maxEntries) {
      forget.accept(entries.pollFirstEntry().getValue());
    }
    return value;
  }

  void forEach(Consumer<V> action) {
    entries.values().forEach(action);
  }
}
