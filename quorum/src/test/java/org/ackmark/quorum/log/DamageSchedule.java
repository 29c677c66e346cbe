package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.sim.LinkQuality;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.StateMachine;

/**
 * A run that a seed decides, in which files of one replica, the victim, are damaged while it runs
 * or is stopped. All replicas lead, follow, lag and crash in between.
 *
 * <p>No step may take an acknowledged record from another replica, unless its snapshot covers the
 * record, or the owner of a plain log has discarded it. In the end every replica must be sound
 * again, and the victim must lead with every write.
 */
final class DamageSchedule {
  private static final int STEPS = 10;
  private static final int[][] SIZES = {{3, 2}, {3, 2}, {3, 2}, {3, 2}, {4, 2}, {5, 3}};
  private static final List<String> PREFIXES =
      List.of("snapshot", "snapshot", "segment", "segment", "");

  /** Long enough for the replicas to store each other's progress. */
  private static final Duration CALM = SimLogs.OPTIONS.retry().multipliedBy(12);

  /**
   * What a schedule did.
   *
   * @param undetectable whether it met the limit that OPERATING.md states. From then on, replicas
   *     must keep only what they know to be committed
   * @param loss what was taken from a sound replica; empty for nothing
   * @param violation anything else that went wrong
   */
  record Outcome(
      int damages, boolean undetectable, String loss, String violation, List<String> trace) {}

  private final SplittableRandom random;
  private final boolean ofStore;
  private final SimLogs logs;
  private final SimClients clients;
  private final NodeId victim;
  private final List<String> trace = new ArrayList<>();
  private final Map<NodeId, TreeSet<Long>> held = new HashMap<>(); // acknowledged and synced
  private SimClients.Lead lead; // null when nobody leads
  private long discardedLsn; // by the owner of a plain log
  private long settledLsn; // the victim's last record at the end of a calm
  private int damages;
  private boolean undetectable;
  private String loss = "";
  private String violation = "";

  private DamageSchedule(long seed, Set<Rules.Guard> without) {
    random = new SplittableRandom(seed);
    int[] size = SIZES[random.nextInt(SIZES.length)];
    ofStore = random.nextInt(4) > 0;
    SimLogs.Setup setup =
        SimLogs.Setup.of(new Quorum(size[0], size[0], size[1], Level.SYNCED))
            .withChance(
                LinkQuality.between(Duration.ofNanos(200_000), SimLogs.HOP), random.nextLong())
            .withRules(GuardMutant.CORRECT.rules(random.nextLong(), without), disk -> disk);
    logs = new SimLogs(ofStore || random.nextBoolean() ? setup.withSnapshots() : setup);
    clients = new SimClients(logs, ofStore, random, this::violated);
    victim = any(logs.members);
    clients.damaged = victim;
    logs.members.forEach(id -> held.put(id, new TreeSet<>()));
    trace.add(
        "%s of %s store=%s snapshots=%s victim=%s"
            .formatted(size[1], size[0], ofStore, logs.snapshots, victim));
  }

  static Outcome run(long seed, Set<Rules.Guard> without) throws IOException {
    DamageSchedule run = new DamageSchedule(seed, without);
    try (SimLogs logs = run.logs) {
      run.lead(run.any(logs.members));
      run.write();
      run.calm();
      for (int i = 0; i < STEPS; i++) {
        run.step();
        run.check();
      }
      run.recover();
      return new Outcome(run.damages, run.undetectable, run.loss, run.violation, run.trace);
    }
  }

  private void violated(String what) {
    violation = violation.isEmpty() && !undetectable ? what : violation;
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private List<NodeId> running() {
    return logs.members.stream().filter(id -> logs.node(id).isUp()).toList();
  }

  private void step() throws IOException {
    NodeId node = random.nextInt(3) == 0 ? victim : any(logs.members);
    switch (random.nextInt(lead == null ? 7 : 18)) {
      case 0, 1 -> {
        if (start(node)) {
          lead(node);
        }
      }
      case 2 -> start(node);
      case 3 -> {
        logs.members.forEach(this::start);
        lead(any(running()));
      }
      case 4, 7 -> stop(node);
      case 5 -> damage();
      case 6 -> {
        stop(victim);
        damage();
        start(victim);
      }
      case 8, 9, 10 -> write();
      case 11, 12 -> {
        write();
        clean();
      }
      case 13 -> calm();
      default -> ambush();
    }
    pause();
  }

  private void pause() {
    logs.cluster.runFor(Duration.ofMillis(random.nextBoolean() ? 0 : random.nextInt(80)));
  }

  /**
   * The worst moment for damage: some replicas lag, and then meet the victim, perhaps without the
   * rest.
   */
  private void ambush() throws IOException {
    List<NodeId> others = new ArrayList<>(logs.members);
    others.removeAll(List.of(victim, lead.node()));
    Collections.shuffle(others, random);
    List<NodeId> lagging = others.subList(0, logs.quorum.n() - logs.quorum.w());
    logs.members.forEach(this::start);
    for (NodeId id : lagging) {
      stop(id);
    }
    write();
    if (random.nextInt(3) > 0) {
      clean();
    }
    pause();
    for (NodeId id : running()) {
      if (id.equals(victim) || random.nextBoolean()) {
        stop(id);
      }
    }
    damage();
    lagging.forEach(this::start);
    start(victim);
    lead(any(running()));
  }

  private boolean succeeds(CompletableFuture<?> outcome) {
    Throwable failure = logs.cluster.await(outcome.handle((_, e) -> e));
    if (failure != null) {
      trace.add("failed: " + failure.getMessage());
    }
    return failure == null;
  }

  private void write() {
    int left = random.nextInt(12) == 0 ? 150 : random.nextInt(1, 8); // many fill a segment
    while (left > 0 && succeeds(clients.put(lead))) {
      left--;
    }
    trace.add("write to " + lead.log().appendedLsn());
  }

  private void clean() {
    discardedLsn = Math.max(discardedLsn, lead.log().durableLsn());
    clients.clean(lead);
    trace.add("clean to " + lead.log().firstLsn());
  }

  private void calm() {
    trace.add("calm");
    boolean counts = running().contains(victim) && SimLogs.problem(lead.log(), victim).isEmpty();
    long lsn = Math.min(lead.log().durableLsn(), lead.log().replicas().get(victim).durableLsn());
    logs.cluster.runFor(CALM);
    if (counts && SimLogs.problem(lead.log(), victim).isEmpty()) {
      settledLsn = Math.max(settledLsn, lsn);
    }
  }

  private void stop(NodeId node) throws IOException {
    check();
    int how = random.nextInt(3);
    if (how == 0 && logs.node(node).isUp()) {
      try {
        logs.replica(node).close();
      } catch (IOException e) {
        assertEquals(victim, node, e::toString);
      }
    }
    logs.node(node).crash(how == 1 ? CrashClass.POWER : CrashClass.PROCESS);
    lead = lead == null || lead.node().equals(node) ? null : lead;
    trace.add(List.of("close ", "cut power of ", "kill ").get(how) + node);
  }

  /** Only the victim may refuse to open. */
  private boolean start(NodeId node) {
    try {
      if (!logs.node(node).isUp()) {
        trace.add("start " + node);
        logs.node(node).start();
        excuse(node);
      }
    } catch (UncheckedIOException e) {
      assertEquals(victim, node, e::toString);
      trace.add("refused: " + e.getCause().getMessage());
    }
    return logs.node(node).isUp();
  }

  private void lead(NodeId node) {
    undetectable |= hasLostUnseen();
    running().forEach(this::excuse);
    trace.add("lead " + node);
    CompletableFuture<SimClients.Lead> start = clients.start(node, logs.members, logs.quorum.w());
    lead = succeeds(start) ? start.join() : null;
    if (!logs.replica(node)
        .describe()
        .failure()
        .isEmpty()) { // a store that does not open closes it
      loss =
          loss.isEmpty() && !node.equals(victim)
              ? "the store of the sound " + node + " does not open"
              : loss;
      logs.stop(node);
      start(node);
    }
  }

  private void excuse(NodeId id) {
    if (undetectable) {
      held.get(id).tailSet(logs.replica(id).copy().membership().committedLsn(), false).clear();
    }
  }

  /**
   * Whether the victim runs without a record of its last moments, and no replica that has it runs.
   * Nothing tells that from a write which a crash has torn.
   */
  private boolean hasLostUnseen() {
    if (damages == 0
        || !running().contains(victim)
        || logs.replica(victim).log().appendedLsn() < settledLsn) {
      return false;
    }
    return !held.get(victim).isEmpty()
        && running().stream().noneMatch(id -> has(id, held.get(victim).last()));
  }

  private boolean has(NodeId id, long lsn) {
    Wal log = logs.replica(id).log();
    return lsn < log.firstLsn() || (lsn <= log.appendedLsn() && held.get(id).contains(lsn));
  }

  /**
   * The log's own thread prepares the next segment, so a seed may not find the same files again.
   */
  private void damage() throws IOException {
    SimDisk disk = logs.node(victim).disk("log");
    List<String> names = SimDamage.files(disk, any(PREFIXES));
    names = names.isEmpty() ? SimDamage.files(disk, "") : names;
    SimDamage damage =
        random.nextInt(4) == 0 ? SimDamage.REMOVED : any(List.of(SimDamage.values()));
    SplittableRandom where = random.split();
    if (!names.isEmpty()) {
      String name = names.get(where.nextInt(names.size()));
      trace.add(damage + " " + name);
      damages++;
      try {
        damage.apply(disk, name, where);
      } catch (NoSuchFileException e) {
        trace.add("the log has just renamed it");
      }
    }
  }

  private void check() throws IOException {
    for (NodeId id : running()) {
      if (!id.equals(victim)) {
        check(id);
      } else if (lead != null && logs.replica(id).copy().adopted().equals(lead.log().term())) {
        long durableLsn = logs.replica(id).log().durableLsn();
        clients.texts().keySet().stream()
            .filter(lsn -> lsn <= durableLsn)
            .forEach(held.get(id)::add);
      }
    }
  }

  private void check(NodeId id) throws IOException {
    Map<Long, String> records = logs.contents(id);
    Wal log = logs.replica(id).log();
    long coveredLsn = ofStore ? snapshotLsn(id) : Math.min(discardedLsn, log.firstLsn() - 1);
    clients
        .texts()
        .forEach((lsn, text) -> {
          if (lsn <= log.durableLsn() && records.getOrDefault(lsn, "").contains(text)) {
            held.get(id).add(lsn);
          } else if (held.get(id).contains(lsn) && lsn > coveredLsn && loss.isEmpty()) {
            loss = "the sound %s has lost the acknowledged lsn=%s".formatted(id, lsn);
          }
        });
    excuse(id);
  }

  /** Reads the file itself, whatever the replica says. */
  private long snapshotLsn(NodeId id) throws IOException {
    SimDisk disk = logs.node(id).disk("log");
    long lsn = SnapshotCopies.in(disk).newestLsn();
    if (lsn > 0) {
      new StateMachine().load(lsn, disk, SimDamage.snapshotName(lsn));
    }
    return lsn;
  }

  /**
   * Does what OPERATING.md says: any sound node leads, and a replica that does not open or is
   * refused gets a new disk.
   */
  private void recover() throws IOException {
    stop(victim);
    logs.members.forEach(this::start);
    lead(any(logs.members.stream().filter(id -> !id.equals(victim)).toList()));
    check();
    if (lead == null || undetectable) {
      violated("a sound replica can't lead");
      return;
    }
    calm();
    if (!running().contains(victim)
        || SimLogs.problem(lead.log(), victim).contains("prepareReplacement")) {
      logs.replace(victim);
    }
    write();
    clean();
    calm();
    check();
    if (lead.log().replicas().values().stream().anyMatch(state -> state.problem().isPresent())) {
      violated("a problem stays: " + lead.log().replicas());
    }
    lead(victim);
    if (lead == null) {
      violated("the victim can't lead, although it showed no problem");
    }
  }
}
