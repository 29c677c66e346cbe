package org.ackmark.quorum.register;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.sim.SimNode;
import org.ackmark.wal.Level;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * Takes data from a few replicas, the victims, as a seed decides. At the level SYNCED other victims
 * are chosen whenever all replicas count again. Below it there is one for good, which forgets
 * writes in a power cut only if the quorum allows for that.
 */
final class Losses {
  private static final long LATEST_NS = 60_000_000; // between two losses
  private static final long DOWN_NS = 5_000_000;

  enum Kind {
    POWER_CUT,
    /** The victim starts on an empty directory. */
    EMPTIED,
    /** The victim starts on a directory that it had before, as when a volume is mounted again. */
    RETURNED
  }

  private final Cities cities;
  private final RegisterOptions options;
  private final List<Kind> kinds;
  private final SplittableRandom random;
  private final Map<NodeId, List<SimDisk>> unmounted = new TreeMap<>();
  private final Set<Kind> fired = EnumSet.noneOf(Kind.class);
  private List<NodeId> victims = List.of();
  private boolean stopped;

  Losses(Cities cities, RegisterOptions options, Set<Kind> kinds, long seed) {
    this.cities = cities;
    this.options = options;
    boolean mayForget = options.quorum().meetsAfterAmnesia(1);
    this.kinds = kinds.stream().filter(kind -> mayForget || kind == Kind.EMPTIED).sorted().toList();
    this.random = new SplittableRandom(seed);
  }

  void start() {
    if (!stopped && !kinds.isEmpty()) {
      cities.cluster.loop().after(random.nextLong(LATEST_NS), this::next);
    }
  }

  private void next() {
    boolean synced = options.quorum().level() == Level.SYNCED;
    if ((synced || victims.isEmpty()) && isWhole()) {
      List<NodeId> all = new ArrayList<>(options.replicas());
      Collections.shuffle(all, random);
      victims = all.subList(0, synced ? (all.size() - 1) / 2 : 1);
    }
    if (!stopped && !victims.isEmpty()) {
      inflict(any(kinds), any(victims));
    }
    start();
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Whether all replicas have their seats and know each other, if they keep identities. */
  private boolean isWhole() {
    if (!options.replicas().stream().allMatch(node -> cities.node(node).isUp())) {
      return false;
    }
    List<Identity> all =
        options.replicas().stream().flatMap(node -> cities.identity(node).stream()).toList();
    return all.isEmpty()
        || (all.size() == options.quorum().n()
            && all.stream().map(Identity::roster).distinct().count() == 1
            && all.stream().allMatch(its -> its.holdsSeat(its.node(), its.roster())));
  }

  private void inflict(Kind kind, NodeId victim) {
    List<SimDisk> earlier = unmounted.computeIfAbsent(victim, _ -> new ArrayList<>());
    // A quorum of one has nobody to tell it that a directory is out of date.
    if (kind == Kind.RETURNED && (earlier.isEmpty() || options.quorum().r() == 1)) {
      return;
    }
    fired.add(kind);
    SimNode node = cities.node(victim);
    node.crash(CrashClass.POWER);
    if (kind != Kind.POWER_CUT) {
      SimDisk next =
          kind == Kind.EMPTIED
              ? new SimDisk("empty")
              : earlier.remove(random.nextInt(earlier.size()));
      earlier.add(node.disk(Cities.DATA));
      node.mount(Cities.DATA, next);
    }
    cities.cluster.loop().after(random.nextLong(DOWN_NS), node::start);
  }

  void stop() {
    stopped = true;
  }

  Set<Kind> fired() {
    return fired;
  }
}
