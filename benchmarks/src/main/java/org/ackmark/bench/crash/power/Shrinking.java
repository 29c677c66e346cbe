package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.function.IOPredicate;

/**
 * Finds a minimal set of items that causes a failure, by delta debugging (Zeller and Hildebrandt,
 * 2002). Has no side effects apart from running the trials.
 */
final class Shrinking {
  private Shrinking() {}

  /**
   * Returns a part of {@code items} that still causes the failure, but no longer does without any
   * one of its items. After {@code trials} trials, returns the smallest part so far.
   */
  static <T> List<T> smallest(List<T> items, int trials, IOPredicate<List<T>> fails)
      throws IOException {
    if (items.isEmpty() || fails.test(List.of())) {
      return List.of();
    }
    List<T> failing = items;
    int parts = 2;
    int left = trials - 1;
    while (failing.size() > 1 && left > 0) {
      int before = failing.size();
      for (int i = 0; i < parts && failing.size() == before && left > 0; i++, left--) {
        List<T> rest = without(failing, i, parts);
        if (fails.test(rest)) {
          failing = rest;
          parts = Math.max(2, parts - 1);
        }
      }
      if (failing.size() == before && parts == before) {
        return failing;
      }
      parts = Math.min(failing.size(), failing.size() == before ? 2 * parts : parts);
    }
    return failing;
  }

  /** Returns all except the {@code i}th of the given number of parts. */
  private static <T> List<T> without(List<T> items, int i, int parts) {
    List<T> rest = new ArrayList<>(items.subList(0, items.size() * i / parts));
    rest.addAll(items.subList(items.size() * (i + 1) / parts, items.size()));
    return rest;
  }
}
