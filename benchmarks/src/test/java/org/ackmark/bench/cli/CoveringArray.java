package org.ackmark.bench.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Chooses few rows of a table that together have every pair of values that any row has. */
final class CoveringArray {
  private static final int ATTEMPTS = 1000;
  private static final int ADDED = 8;

  private CoveringArray() {}

  /** Returns cheap rows, the same at each call. It adds a few at random, and drops the needless. */
  static <T> List<T> of(List<T> rows, Function<T, List<String>> values, ToIntFunction<T> cost) {
    Map<T, Set<String>> pairs = new HashMap<>();
    rows.forEach(row -> pairs.put(row, pairs(values.apply(row))));

    List<T> fewest = rows;
    Random random = new Random(1);
    for (int i = 0; i < ATTEMPTS; i++) {
      List<T> order = new ArrayList<>(fewest);
      random.ints(ADDED, 0, rows.size()).mapToObj(rows::get).forEach(order::add);
      Collections.shuffle(order, random);
      List<T> needed = needed(order, pairs);
      fewest =
          needed.stream().mapToInt(cost).sum() <= fewest.stream().mapToInt(cost).sum()
              ? needed
              : fewest;
    }
    return fewest;
  }

  /** Drops one row after the other, unless it is the last with one of its pairs. */
  private static <T> List<T> needed(List<T> rows, Map<T, Set<String>> pairs) {
    Map<String, Integer> left = new HashMap<>();
    rows.forEach(row -> pairs.get(row).forEach(pair -> left.merge(pair, 1, Integer::sum)));
    List<T> needed = new ArrayList<>();
    for (T row : rows) {
      if (pairs.get(row).stream().anyMatch(pair -> left.get(pair) == 1)) {
        needed.add(row);
      } else {
        pairs.get(row).forEach(pair -> left.merge(pair, -1, Integer::sum));
      }
    }
    return needed;
  }

  private static Set<String> pairs(List<String> values) {
    Set<String> pairs = new HashSet<>();
    values.forEach(first -> values.forEach(second -> pairs.add(first + " & " + second)));
    return pairs;
  }
}
