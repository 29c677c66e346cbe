package org.ackmark.quorum.log;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.sim.FaultKind;
import org.ackmark.quorum.sim.FaultPace;
import org.ackmark.quorum.sim.FaultPlan;
import org.ackmark.quorum.sim.LinkQuality;
import org.ackmark.wal.Level;

/**
 * A run of a replicated log or store that a seed decides, on links and disks of finite speed. After
 * a calm beginning, nodes crash, links fail, leaders start beside each other, and an operator makes
 * a mistake. Then the faults end, and the operator mends the mistake. No acknowledged record may be
 * lost or changed, no misplaced directory may be changed, and in the end every replica must count
 * again.
 */
final class OperatorSchedule {
  private static final Duration STORM = Duration.ofMillis(700);
  private static final Duration RECOVERY = Duration.ofSeconds(5);
  private static final FaultPace PACE = FaultPace.of(Duration.ofMillis(60), Duration.ofMillis(400));
  private static final Set<FaultKind> FAULTS =
      EnumSet.complementOf(EnumSet.of(FaultKind.CLOCK_JUMP)); // nobody reads that clock
  private static final int[][] SIZES = {
    {3, 2}, {3, 2}, {3, 2}, {3, 2}, {3, 1}, {3, 3}, {4, 2}, {5, 3}
  };

  /** The worst thing that a schedule found, from harmless to bad. */
  enum Finding {
    NONE,
    /** Records were lost to a copy so recent that no running replica knew better. */
    UNDETECTABLE_LOSS,
    NO_PROGRESS,
    CHANGED_DIRECTORY,
    LOSS
  }

  /** What a schedule did; {@code refusals} counts the starts that were refused for a mismatch. */
  record Outcome(
      String setup,
      SimOperator.Mistake mistake,
      int acknowledged,
      int refusals,
      Finding finding,
      String how) {}

  private final SplittableRandom random;
  private final SimLogs logs;
  private final SimClients clients;
  private final SimOperator operator;
  private final Map<Replica, Map<Long, String>> committed = new HashMap<>(); // as each one knew it
  private final List<CompletableFuture<?>> starts = new ArrayList<>();
  private boolean storming;
  private boolean writing = true;
  private boolean mayLose;
  private int refusals;
  private String refusal = ""; // of the starts after the faults have ended
  private Finding finding = Finding.NONE;
  private String how = "";

  private OperatorSchedule(long seed, GuardMutant mutant) {
    random = new SplittableRandom(seed);
    int[] size = SIZES[random.nextInt(SIZES.length)];
    LinkQuality quality =
        LinkQuality.between(
            Duration.ofNanos(200_000), Duration.ofNanos(random.nextLong(300_000, 3_000_000)));
    SimLogs.Setup setup =
        SimLogs.Setup.of(new Quorum(size[0], size[0], size[1], Level.SYNCED))
            .withChance(quality, random.nextLong())
            .withRules(mutant.rules(random.nextLong()), disk -> disk);
    logs = new SimLogs(random.nextInt(3) == 0 ? setup.withSnapshots() : setup);
    for (NodeId id : logs.members) {
      logs.limitLinks(id, random.nextLong(100_000, 2_000_000));
      logs.node(id).limitDisks(random.nextLong(100_000, 2_000_000));
    }
    clients = new SimClients(logs, random, this::lost);
    operator = new SimOperator(logs, random);
  }

  static Outcome run(long seed, GuardMutant mutant) {
    OperatorSchedule run = new OperatorSchedule(seed, mutant);
    try (SimLogs logs = run.logs) {
      try {
        run.begin();
        run.storm();
        run.recover();
      } catch (IOException | RuntimeException e) {
        run.found(Finding.NO_PROGRESS, "a node breaks: " + e);
      }
      return new Outcome(
          "n=%s w=%s snapshots=%s".formatted(logs.quorum.n(), logs.quorum.w(), logs.snapshots),
          run.operator.mistake,
          run.clients.acknowledged(),
          run.refusals,
          run.finding,
          run.how);
    }
  }

  private void found(Finding what, String text) {
    if (what.compareTo(finding) > 0) {
      finding = what;
      how = text;
    }
  }

  private void lost(String text) {
    found(mayLose ? Finding.UNDETECTABLE_LOSS : Finding.LOSS, text);
  }

  private void every(long maxNs, BooleanSupplier going, Runnable task) {
    logs.cluster
        .loop()
        .after(
            random.nextLong(maxNs),
            () -> {
              if (going.getAsBoolean()) {
                task.run();
                every(maxNs, going, task);
              }
            });
  }

  /** Ends when every member has stored that the operator's copy is out of date. */
  private void begin() {
    boolean majority = logs.quorum.w() > 1 && logs.quorum.w() < logs.quorum.n();
    boolean absent = majority && operator.mistake.suitsANewNode() && random.nextBoolean();
    if (absent) {
      logs.stop(operator.node);
    }
    NodeId first = logs.members.get(logs.members.getFirst().equals(operator.node) ? 1 : 0);
    SimClients.Lead lead = logs.cluster.await(start(first));
    logs.cluster.await(clients.put(lead));
    if (operator.mistake == SimOperator.Mistake.OLDER_COPY) {
      operator.takeCopy();
      lead = random.nextBoolean() ? lead : logs.cluster.await(start(operator.node));
      logs.cluster.await(clients.put(lead));
    }
    logs.cluster.runFor(SimLogs.OPTIONS.retry().multipliedBy(15));
    every(16_000_000, () -> writing, clients::write);
    if (absent) {
      operator.blunder();
    } else if (random.nextBoolean()) {
      ambush();
    } else {
      long atNs = random.nextLong(STORM.toNanos() * 2 / 3);
      logs.cluster.loop().after(random.nextLong(atNs + 1), this::takeRecentCopy);
      logs.cluster.loop().after(atNs + 1, this::blunder);
    }
  }

  private void takeRecentCopy() {
    if (operator.mistake == SimOperator.Mistake.RECENT_COPY) {
      operator.takeCopy();
    }
  }

  private void blunder() {
    mayLose = operator.mistake == SimOperator.Mistake.RECENT_COPY;
    operator.blunder();
  }

  /**
   * The worst moment for a mistake: W replicas acknowledge records that the others miss. Then one
   * of the W is the mistake's victim, and is joined by those others.
   */
  private void ambush() {
    List<NodeId> holders = new ArrayList<>(logs.members);
    holders.remove(operator.node);
    List<NodeId> lagging = new ArrayList<>();
    while (holders.size() >= logs.quorum.w()) {
      lagging.add(holders.remove(random.nextInt(holders.size())));
    }
    takeRecentCopy();
    separate(holders, lagging);
    blunder();
    checkCommitted();
    separate(lagging, holders);
  }

  /** Cuts some nodes off for a while, and perhaps starts a leader among the others. */
  private void separate(List<NodeId> withVictim, List<NodeId> away) {
    List<NodeId> side = new ArrayList<>(withVictim);
    side.add(operator.node);
    logs.heal();
    logs.cluster.network().partition(side, away);
    if (clients.leads().isEmpty() || random.nextInt(3) > 0) {
      lead(side.get(random.nextInt(side.size())));
    }
    logs.cluster.runFor(Duration.ofMillis(random.nextInt(80, 250)));
  }

  private NodeId anyone() {
    return logs.members.get(random.nextInt(logs.members.size()));
  }

  private CompletableFuture<SimClients.Lead> start(NodeId node) {
    return clients
        .start(node, operator.members(), operator.w())
        .whenComplete((_, failure) -> {
          refusals +=
              failure != null && failure.getCause() instanceof ReplicaMismatchException ? 1 : 0;
        });
  }

  private void storm() {
    FaultPlan plan = new FaultPlan(logs.cluster, FAULTS, PACE, random.nextLong());
    storming = true;
    logs.heal();
    plan.start();
    every(100_000_000, () -> storming, this::govern);
    every(60_000_000, () -> storming, this::checkCommitted);
    logs.cluster.runFor(STORM);
    storming = false;
    plan.stop();
    logs.cluster.runFor(SimLogs.OPTIONS.retry().multipliedBy(5)); // a misplaced directory meets all
    if (!operator.changed().isEmpty()) {
      found(Finding.CHANGED_DIRECTORY, operator.changed());
    }
  }

  private void govern() {
    if (clients.leads().isEmpty() || random.nextInt(3) == 0) {
      lead(anyone());
    }
  }

  private void lead(NodeId node) {
    if (logs.node(node).isUp() && logs.replica(node) != null && operator.members().contains(node)) {
      starts.add(operator.isForeign(node) ? logs.start(node) : start(node));
    }
  }

  /**
   * Even after a loss that nobody could detect, no replica gives up what it knew to be committed.
   */
  private void checkCommitted() {
    for (NodeId id : logs.members) {
      if (mayLose && logs.node(id).isUp()) {
        Replica replica = logs.replica(id);
        TreeMap<Long, String> held = SimLogs.contents(replica.log());
        committed
            .getOrDefault(replica, Map.of())
            .forEach((lsn, text) -> {
              if (lsn >= replica.log().firstLsn() && !text.equals(held.get(lsn))) {
                found(Finding.LOSS, id + " has cut the committed lsn=" + lsn);
              }
            });
        committed.put(replica, held.headMap(replica.describe().membership().committedLsn(), true));
      }
    }
  }

  private void recover() throws IOException {
    operator.mend();
    // The start of a node that has crashed never ends.
    logs.cluster.loop().runUntil(() -> starts.stream().allMatch(Future::isDone), SimLogs.TIMEOUT);
    SimClients.Lead lead = serving();
    boolean healthy = lead != null && awaitHealthy(lead);
    if (lead != null && !healthy && !clients.leads().contains(lead)) { // an earlier start has won
      lead = serving();
      healthy = lead != null && awaitHealthy(lead);
    }
    writing = false;
    checkCommitted();
    if (lead != null) {
      logs.cluster.runFor(SimLogs.OPTIONS.retry().multipliedBy(3));
      clients.check(lead);
      compareReplicas(lead);
    }
    if (!healthy && finding != Finding.UNDETECTABLE_LOSS && !isRightlyRefused(lead)) {
      found(
          Finding.NO_PROGRESS,
          lead == null ? "nobody leads: " + refusal : lead.log().replicas().toString());
    }
  }

  /**
   * It is right that a log stays refused if committed records are lost, or if W is 1 and a replica
   * has lost data that no running leader can give back.
   */
  private boolean isRightlyRefused(SimClients.Lead lead) {
    String troubles = lead == null ? refusal : lead.log().replicas().toString();
    boolean lostOnlyCopy = logs.quorum.w() == 1 && troubles.contains("until it has caught up");
    return lostOnlyCopy || (mayLose && troubles.contains("committed up to"));
  }

  /** The leader of the highest term goes on if it can. Otherwise each node is tried once. */
  private SimClients.Lead serving() {
    Optional<SimClients.Lead> latest =
        clients.leads().stream().max(Comparator.comparing(lead -> lead.log().term()));
    if (latest.isPresent() && random.nextBoolean() && succeeds(clients.put(latest.get()))) {
      return latest.get();
    }
    int first = random.nextInt(logs.members.size());
    for (int i = 0; i < logs.members.size(); i++) {
      CompletableFuture<SimClients.Lead> start =
          start(logs.members.get((first + i) % logs.members.size()));
      if (succeeds(start)) {
        return start.join();
      }
      refusal += start.exceptionNow().getMessage() + ". ";
    }
    return null;
  }

  private boolean succeeds(CompletableFuture<?> outcome) {
    return logs.cluster.await(outcome.handle((_, failure) -> failure == null));
  }

  /** Under load, every replica must come to count, and to hold a record written from now on. */
  private boolean awaitHealthy(SimClients.Lead lead) {
    long lsn = lead.log().appendedLsn() + 1;
    BooleanSupplier healthy =
        () ->
            lead.log().durableLsn() >= lsn
                && lead.log().replicas().values().stream()
                    .allMatch(state -> state.problem().isEmpty() && state.durableLsn() >= lsn);
    for (long ticks = RECOVERY.dividedBy(SimLogs.OPTIONS.retry());
        ticks > 0 && !healthy.getAsBoolean() && clients.leads().contains(lead);
        ticks--) {
      logs.cluster.runFor(SimLogs.OPTIONS.retry());
    }
    return healthy.getAsBoolean();
  }

  /** Whatever was lost, replicas that count together never hold different records. */
  private void compareReplicas(SimClients.Lead lead) {
    Map<Long, String> leaders = SimLogs.contents(lead.log());
    lead.log()
        .replicas()
        .forEach((id, state) -> {
          if (state.problem().isEmpty()) {
            logs.contents(id)
                .forEach((lsn, text) -> {
                  if (!leaders.getOrDefault(lsn, text).equals(text)) {
                    found(
                        Finding.LOSS,
                        id + " counts with another record than the leader's at lsn=" + lsn);
                  }
                });
          }
        });
  }
}
