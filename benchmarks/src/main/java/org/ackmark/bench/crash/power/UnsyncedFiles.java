package org.ackmark.bench.crash.power;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.ackmark.bench.crash.step.Step;

/**
 * The files that a program has written and not synced since. They are numbered in the order of
 * their first writes, since names and inodes may differ between runs. Not thread-safe.
 */
final class UnsyncedFiles {
  private final Map<Long, Integer> numbers = new HashMap<>(); // by inode
  private final Set<Long> unsynced = new HashSet<>();

  /** Notes a step. If it writes while another file is unsynced, returns the number of its file. */
  OptionalInt overtaking(Step step) {
    switch (step.call()) {
      case FSYNC, FDATASYNC -> unsynced.remove(step.inode());
      case SYNC, SYNCFS -> unsynced.clear();
      default -> {}
    }
    if (step.effect() != Step.Effect.WRITE || !step.inside()) {
      return OptionalInt.empty();
    }
    unsynced.add(step.inode());
    numbers.putIfAbsent(step.inode(), numbers.size());
    return unsynced.size() > 1 ? OptionalInt.of(numbers.get(step.inode())) : OptionalInt.empty();
  }
}
