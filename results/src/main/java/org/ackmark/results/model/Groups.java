package org.ackmark.results.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;

/** Groups values by key, in order of first appearance. */
public final class Groups {
  private Groups() {}

  public static <T, K> SequencedMap<K, List<T>> by(Collection<T> all, Function<T, K> key) {
    return by(all, key, one -> one);
  }

  /** Groups a value derived from each element. */
  public static <T, K, V> SequencedMap<K, List<V>> by(
      Collection<T> all, Function<T, K> key, Function<T, V> value) {
    SequencedMap<K, List<V>> groups = new LinkedHashMap<>();
    for (T one : all) {
      groups.computeIfAbsent(key.apply(one), _ -> new ArrayList<>()).add(value.apply(one));
    }
    return groups;
  }
}
