package org.ackmark.bench.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.replicas.spec.Fault;

/** Fits the blocks and windows of a built-in profile to what the user's options make it measure. */
final class ProfileDefaults {
  private static final long MIN_FAULT_WINDOW_NS = 1_000_000_000;

  /** A window should span so many intervals of a log that syncs in the background. */
  private static final int INTERVALS = 4;

  /** Each window fills its store anew, which takes longer than the window above this size. */
  private static final long MAX_STORE_BYTES = 256L << 20;

  private ProfileDefaults() {}

  static boolean killsReplica(Point point) {
    return point
        .log()
        .replication()
        .filter(on -> on.fault() == Fault.DOWN || on.fault() == Fault.BACK)
        .isPresent();
  }

  /** Reads a profile with such defaults, if they apply. The user's overrides replace them. */
  static Profile read(String name, List<Change> overrides, List<String> variants) {
    Profile asked = ProfileReader.read(name, overrides, variants);
    List<Change> all = new ArrayList<>();
    if (ProfileReader.embedded().contains(name)
        && asked.points().stream().anyMatch(ProfileDefaults::killsReplica)) {
      all.addAll(forKills(name, asked));
    }
    if (name.equals(RunCommand.SWEEP_PROFILE)
        && asked.logs().stream()
            .anyMatch(log ->
                log.defersSyncs()
                    && INTERVALS * log.options().orElseThrow().intervalNs()
                        > asked.limits().timeNs())) {
      all.add(Change.of(name, "observation.time", "2s")); // a fast log then reaches its byte limit
    }
    if (ProfileReader.embedded().contains(name)) {
      fewerKeys(asked)
          .ifPresent(keys -> all.add(Change.ofWorkloads(name, "keys", keys.toString())));
    }
    return all.isEmpty()
        ? asked
        : ProfileReader.read(
            name, Stream.concat(all.stream(), overrides.stream()).toList(), variants);
  }

  /** Each measurement needs new JVMs and a full warm-up, so there are few, and longer ones. */
  private static List<Change> forKills(String name, Profile asked) {
    Profile plain = ProfileReader.read(name);
    if (asked.keptWarmUpNs() + asked.rehearsalNs() == 0 && plain.blocks() > 1) {
      return List.of();
    }
    Change blocks = Change.of(name, "blocks", asked.points().size() == 1 ? "3" : "1");
    return plain.limits().timeNs() < MIN_FAULT_WINDOW_NS
        ? List.of(blocks, Change.of(name, "observation.time", "1s"))
        : List.of(blocks);
  }

  /**
   * Returns the keys of the smallest store whose snapshots cost as much per put as a huge one's.
   */
  private static Optional<Long> fewerKeys(Profile asked) {
    return asked.points().stream()
        .filter(it -> asked.limits().sustains(it) && LogSpace.storedBytes(it) > MAX_STORE_BYTES)
        .map(it -> Math.ceilDiv(LogSpace.SNAPSHOT_EVERY_BYTES, it.recordBytes()))
        .min(Long::compare);
  }
}
