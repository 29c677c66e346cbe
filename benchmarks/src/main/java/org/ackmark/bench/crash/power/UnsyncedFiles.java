package org.ackmark.bench.crash.power;

import java.util.HashSet;
import java.util.Set;
import org.ackmark.bench.crash.step.Step;

/** The files that a program has written and not synced since. Not thread-safe. */
final class UnsyncedFiles {
  private final Set<Long> inodes = new HashSet<>();

  /** Notes a step. If it is a write, returns the number of other unsynced files; otherwise 0. */
  int olderThan(Step step) {
    switch (step.call()) {
      case FSYNC, FDATASYNC -> remove(step.inode());
      case SYNC, SYNCFS -> inodes.clear();
      default -> {}
    }
    if (step.effect() != Step.Effect.WRITE || !step.inside()) {
      return 0;
    }
    inodes.add(step.inode());
    return inodes.size() - 1;
  }

  void remove(long inode) {
    inodes.remove(inode);
  }
}
