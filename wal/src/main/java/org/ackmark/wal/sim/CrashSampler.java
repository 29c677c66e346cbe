package org.ackmark.wal.sim;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Chooses at random, from a seed, which unsynced changes survive a simulated crash. Each crash also
 * gets its own random survival probability, so a few dozen seeds include crashes that preserve
 * everything and crashes that preserve nothing.
 *
 * @param lastKept for {@link Strictness#PREFIX}: the sequence number of the last surviving change
 */
record CrashSampler(
    CrashClass crashClass,
    Strictness strictness,
    RandomGenerator random,
    double keepChance,
    long lastKept) {

  /** {@code pending} holds the issues of all changes that are not durable, ascending. */
  static CrashSampler seeded(
      CrashClass crashClass, Strictness strictness, long seed, long[] pending) {
    RandomGenerator random = new SplittableRandom(seed);
    double keepChance = Math.clamp(1.5 * random.nextDouble() - 0.25, 0, 1); // 1/6 each: 0 and 1
    int kept = (int) Math.clamp((pending.length + 1) * keepChance, 0, pending.length);
    long lastKept = kept == 0 ? 0 : pending[kept - 1];
    return new CrashSampler(crashClass, strictness, random, keepChance, lastKept);
  }

  static CrashSampler losingAll(CrashClass crashClass, Strictness strictness) {
    return new CrashSampler(crashClass, strictness, new SplittableRandom(0), 0, 0);
  }

  boolean certain(Pending change) {
    return crashClass == CrashClass.OS && change.layer() == Layer.DEVICE;
  }

  /** Returns how many of the changes, oldest first, survive; at least {@code certain}. */
  int survivors(int certain, List<? extends Pending> changes) {
    if (strictness == Strictness.PREFIX) {
      long kept = changes.stream().filter(c -> c.issue() <= lastKept).count();
      return Math.max(certain, (int) kept);
    }
    if (keepChance == 0 || certain == changes.size()) {
      return certain;
    }
    return random.nextDouble() < keepChance
        ? changes.size()
        : random.nextInt(certain, changes.size());
  }

  List<Names.Change> survivors(List<Names.Change> changes) {
    if (strictness == Strictness.POSIX_WORST) {
      return changes.stream().filter(c -> certain(c) || random.nextDouble() < keepChance).toList();
    }
    int certain = 0;
    for (int i = 0; i < changes.size(); i++) {
      certain = certain(changes.get(i)) ? i + 1 : certain;
    }
    return List.copyOf(changes.subList(0, survivors(certain, changes)));
  }
}
