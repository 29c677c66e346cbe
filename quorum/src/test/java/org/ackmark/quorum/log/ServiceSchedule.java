package org.ackmark.quorum.log;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.sim.DiskSpeed;
import org.ackmark.quorum.sim.EventLoop;
import org.ackmark.quorum.sim.FaultKind;
import org.ackmark.quorum.sim.FaultPace;
import org.ackmark.quorum.sim.FaultPlan;
import org.ackmark.quorum.sim.LinkQuality;
import org.ackmark.quorum.sim.SimCluster;
import org.ackmark.wal.Level;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * A run that a seed decides, and that checks that what is allowed succeeds. First come faults,
 * failovers, snapshots, truncations, full disks and backups. Then a <em>core</em> of just enough
 * replicas is mended, while the others stay broken in any way, as in TigerBeetle's liveness mode.
 * The core must then serve writes at full speed. Its disks may stay slow or tight for snapshots.
 *
 * <p>All steps are events, because a slow disk runs the simulation from within its call.
 */
final class ServiceSchedule {
  private static final Duration STORM = Duration.ofMillis(400);
  private static final Duration BOUND = SimLogs.TIMEOUT.multipliedBy(12);
  private static final int PROBE_WRITES = 12;

  /** Twice what the slowest links need; a stall of one retry interval for each write exceeds it. */
  private static final long PROBE_NS = PROBE_WRITES * 8_000_000L;

  private static final FaultPace PACE = FaultPace.of(Duration.ofMillis(50), Duration.ofMillis(300));
  private static final Set<FaultKind> FAULTS =
      EnumSet.complementOf(EnumSet.of(FaultKind.CLOCK_JUMP)); // nobody reads that clock
  private static final int[][] SIZES = {{3, 2}, {3, 2}, {3, 2}, {3, 2}, {3, 1}, {4, 2}, {5, 3}};

  /** A negative control. */
  enum Sabotage {
    NONE,
    CORE_TOO_SMALL,
    BACKUP_WITHOUT_SNAPSHOT
  }

  private enum Kind {
    LOG,
    LOG_THAT_EXPECTS_SNAPSHOTS,
    STORE
  }

  /** What a schedule did; the last two are empty when all was well. */
  record Outcome(
      String setup,
      int continuedBackups,
      long slowReads,
      long refusedWrites,
      String badBackup,
      String violation) {}

  private final SplittableRandom random;
  private final Kind kind;
  private final SimLogs logs;
  private final EventLoop loop;
  private final SimClients clients;
  private final SimBackups backups;
  private final FaultPlan plan;
  private final List<NodeId> core;
  private final List<NodeId> others;
  private final NodeId slow; // only one, whose reads would otherwise wait for those of another
  private final boolean tight;
  private boolean storming = true;
  private boolean busy; // with a start or a probe in the core
  private boolean over;
  private String lastError = "";
  private String violation = "";

  private ServiceSchedule(long seed, Sabotage sabotage) {
    random = new SplittableRandom(seed);
    int[] size = SIZES[random.nextInt(SIZES.length)];
    Quorum quorum = new Quorum(size[0], size[0], size[1], Level.SYNCED);
    kind = random.nextBoolean() ? Kind.STORE : Kind.values()[random.nextInt(Kind.values().length)];
    LinkQuality quality =
        LinkQuality.between(
            Duration.ofNanos(200_000), Duration.ofNanos(random.nextLong(300_000, 1_000_000)));
    SimLogs.Setup setup =
        SimLogs.Setup.of(quorum)
            .withChance(quality, random.nextLong())
            .withRules(GuardMutant.CORRECT.rules(random.nextLong()), disk -> disk);
    logs = new SimLogs(kind == Kind.LOG ? setup : setup.withSnapshots());
    loop = logs.cluster.loop();
    clients = new SimClients(logs, kind == Kind.STORE, random, this::violated);
    backups = new SimBackups(clients, random);
    backups.losesSnapshots = sabotage == Sabotage.BACKUP_WITHOUT_SNAPSHOT;
    plan = new FaultPlan(logs.cluster, FAULTS, PACE, random.nextLong());
    List<NodeId> shuffled = new ArrayList<>(logs.members);
    Collections.shuffle(shuffled, random);
    int needed =
        Rules.CORRECT.promisesNeeded(quorum) - (sabotage == Sabotage.CORE_TOO_SMALL ? 1 : 0);
    core = shuffled.subList(0, needed);
    others = shuffled.subList(needed, quorum.n());
    slow = kind == Kind.STORE && random.nextInt(3) == 0 ? any(logs.members) : null;
    tight = kind == Kind.STORE && slow == null && random.nextBoolean();
  }

  static Outcome run(long seed, Sabotage sabotage) {
    ServiceSchedule run = new ServiceSchedule(seed, sabotage);
    try (SimLogs logs = run.logs) {
      try {
        run.begin();
        run.loop.runUntil(() -> run.over, SimCluster.PATIENCE);
      } catch (RuntimeException e) {
        run.violated("a node breaks: " + e);
      }
      return new Outcome(
          "%s n=%s w=%s core=%s slow=%s tight=%s"
              .formatted(run.kind, logs.quorum.n(), logs.quorum.w(), run.core, run.slow, run.tight),
          run.backups.continued,
          logs.ailing.values().stream().mapToLong(disk -> disk.slowReads).sum(),
          logs.ailing.values().stream().mapToLong(disk -> disk.refusedWrites).sum(),
          run.backups.violation,
          run.violation);
    }
  }

  private void violated(String what) {
    violation = violation.isEmpty() ? what : violation;
    over = true;
  }

  private NodeId any(List<NodeId> nodes) {
    return nodes.get(random.nextInt(nodes.size()));
  }

  private void every(long maxNs, BooleanSupplier going, Runnable task) {
    loop.after(
        random.nextLong(maxNs),
        () -> {
          if (!over && going.getAsBoolean()) {
            every(maxNs, going, task);
            task.run();
          }
        });
  }

  private void begin() {
    if (slow != null) {
      logs.ailing(slow).wholeRead =
          SimLogs.TIMEOUT.multipliedBy(random.nextInt(5, 25)).dividedBy(10);
    }
    for (NodeId id : tight ? logs.members : List.<NodeId>of()) {
      logs.ailing(id).copyRoomBytes =
          random.nextInt(4) == 0 ? Long.MAX_VALUE : random.nextInt(3000);
    }
    var _ = clients.start(any(logs.members), logs.members, logs.quorum.w());
    plan.start();
    every(10_000_000, () -> storming, clients::write);
    every(80_000_000, () -> storming, this::operate);
    loop.after(STORM.toNanos(), this::mendCore);
  }

  private void operate() {
    List<SimClients.Lead> leads = clients.leads();
    NodeId node = any(logs.members);
    int step = leads.isEmpty() ? 0 : random.nextInt(10);
    SimClients.Lead lead = step == 0 ? null : leads.get(random.nextInt(leads.size()));
    switch (step) {
      case 0, 1 -> {
        if (logs.node(node).isUp()) {
          var _ = clients.start(node, logs.members, logs.quorum.w());
        }
      }
      case 2, 3, 4 -> clients.clean(lead);
      case 5 -> cutUnacknowledged(lead);
      case 6 -> fillForAWhile(node);
      default -> backups.update(lead);
    }
  }

  private void cutUnacknowledged(SimClients.Lead lead) {
    try {
      if (lead.store() == null) {
        var _ = lead.log().cutAfter(lead.log().durableLsn());
      }
    } catch (IOException | IllegalArgumentException e) {
      // deposed, and perhaps cut already
    }
  }

  /** The disk has room again before the node can restart, which a full one would refuse. */
  private void fillForAWhile(NodeId node) {
    if (logs.node(node).isUp() && !node.equals(slow)) {
      SimDisk disk = logs.node(node).disk("log");
      disk.faults().capacity(disk.usedBytes() + random.nextInt(8192));
      logs.beforeBoot = id -> logs.node(id).disk("log").faults().capacity(Long.MAX_VALUE);
    }
  }

  private void mendCore() {
    storming = false;
    plan.stop();
    for (NodeId id : core) {
      SimDisk disk = logs.node(id).disk("log");
      if (disk.faults().capacityBytes() != Long.MAX_VALUE) {
        disk.faults().capacity(Long.MAX_VALUE);
        loop.after(SimLogs.OPTIONS.retry().toNanos() * 5, () -> restartIfFailed(id));
      }
    }
    others.forEach(this::breakForGood);
    every(20_000_000, () -> true, this::attend);
    loop.after(BOUND.toNanos(), () -> violated("the core does not serve: " + lastError));
  }

  private void restartIfFailed(NodeId id) {
    if (!logs.replica(id).describe().failure().isEmpty()) {
      logs.restart(id, CrashClass.PROCESS);
      busy = false; // a start on that node never ends
    }
  }

  private void breakForGood(NodeId id) {
    switch (random.nextInt(8)) {
      case 0, 1 -> logs.node(id).crash(CrashClass.POWER);
      case 2 -> logs.cluster.network().isolate(id);
      case 3 -> core.forEach(to -> logs.cluster.network().cut(id, to));
      case 4 -> logs.cluster.network().cut(any(core), id);
      case 5 -> core.forEach(to -> logs.cluster.network().slow(id, to, random.nextLong(1L << 30)));
      case 6 -> logs.node(id).speed(DiskSpeed.of(Duration.ZERO, Duration.ofHours(2)));
      default -> every(100_000_000, () -> true, () -> logs.restart(id, CrashClass.POWER));
    }
  }

  /** Does what an operator would: frees the space that is really needed, and starts a leader. */
  private void attend() {
    for (NodeId id : tight ? core : List.<NodeId>of()) {
      if (logs.members.stream().anyMatch(other -> needsSnapshot(id, other))) {
        logs.ailing.get(id).copyRoomBytes = Long.MAX_VALUE;
        restartIfFailed(id);
      }
    }
    if (busy) {
      return;
    }
    busy = true;
    Optional<SimClients.Lead> latest =
        clients.leads().stream()
            .filter(lead -> core.contains(lead.node()))
            .max(Comparator.comparing(lead -> lead.log().term()));
    if (latest.isPresent()) {
      clients.clean(latest.get());
      probe(latest.get(), PROBE_WRITES, loop.nowNs());
    } else {
      var _ =
          clients
              .start(any(core), logs.members, logs.quorum.w())
              .whenComplete((_, failure) -> ended(String.valueOf(failure)));
    }
  }

  /** Records that can't be shown to agree with the other's count as missing. */
  private boolean needsSnapshot(NodeId id, NodeId other) {
    TermedLog own = logs.replica(id).copy();
    TermedLog its = logs.replica(other).copy();
    long keptLsn = own.history().agreesUpTo(its.history()).orElse(0);
    return its.log().firstLsn() > Math.max(own.log().firstLsn(), keptLsn + 1);
  }

  private void ended(String how) {
    lastError = how;
    busy = false;
  }

  private void probe(SimClients.Lead lead, int writes, long sinceNs) {
    long elapsedNs = loop.nowNs() - sinceNs;
    if (elapsedNs > PROBE_NS) {
      ended("writes are slow: " + lead.log().replicas());
    } else if (writes == 0) {
      backups.update(lead);
      over = true;
    } else {
      var _ =
          clients
              .put(lead)
              .whenComplete((_, failure) -> {
                if (failure == null) {
                  loop.after(0, () -> probe(lead, writes - 1, sinceNs));
                } else {
                  ended(failure.toString());
                }
              });
    }
  }
}
