package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.ackmark.bench.crash.simulated.ReplicaLab.Case;
import org.ackmark.bench.crash.simulated.ReplicaTally.Trial;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each expected loss here follows from the seeded lag, however the threads are scheduled. */
class LogSubjectTest {
  private static final ReplicaLab LAB = new ReplicaLab(7);
  private static final Set<Integer> LEADER = Set.of(0);
  private static final Set<Integer> ALL = Set.of(0, 1, 2);

  private static LogSpec log(Variant variant, String quorum) {
    return LogSpec.of(WalOptions.of(variant)).on(Replication.labelled("log-" + quorum));
  }

  private static List<String> outcomes(Case... cases) throws Exception {
    return LAB.logs(List.of(cases), 0).stream().map(LogSubjectTest::outcome).toList();
  }

  private static String outcome(ReplicaLoss row) {
    assertEquals(row.promised(), !row.lost(), row::toString);
    assertFalse(row.broken(), row::toString);
    assertTrue(row.coverage().blocking() > 0 && row.coverage().callbacks() > 0, row::toString);
    return (row.lost() ? "loses" : "keeps") + (row.leaderStarts() ? "" : ", stops");
  }

  @Test
  void shouldLoseSyncedRecordsOnlyWithAllTheirCopies() throws Exception {
    LogSpec two = log(Variant.GROUP, "3-2-2-synced");
    LogSpec one = log(Variant.GROUP, "3-3-1-synced");
    assertEquals(
        List.of("keeps", "keeps", "keeps", "loses, stops", "keeps"),
        outcomes(
            new Case(two, LEADER, Fate.AWAY),
            new Case(two, LEADER, Fate.BACK),
            new Case(two, ALL, Fate.BACK),
            new Case(one, LEADER, Fate.AWAY),
            new Case(one, ALL, Fate.BACK)));
  }

  @Test
  void shouldTellALeaderThatForgetsFromOneThatStaysAway() throws Exception {
    LogSpec log = log(Variant.BUFFERED, "3-2-2-received");
    assertEquals(
        List.of("keeps", "loses", "loses", "keeps", "keeps, stops"),
        outcomes(
            new Case(log, LEADER, Fate.AWAY),
            new Case(log, LEADER, Fate.BACK),
            new Case(log, ALL, Fate.BACK),
            new Case(log, Set.of(1, 2), Fate.BACK),
            new Case(log, Set.of(1, 2), Fate.AWAY)));
  }

  @Test
  void shouldNotAppendBlockingWritesInTurnNorBlameALogForTheirOrder() throws Exception {
    TestedReplicas log = TestedReplicas.log(LogSpec.of(WalOptions.of(Variant.GROUP)));
    try (var replicas = new SimulatedReplicas(log);
        var restarted = new SimulatedReplicas(log)) {
      Subject.Client client = log.subject().start(replicas, () -> Duration.ZERO);
      List<Task> writes = IntStream.range(0, 3).mapToObj(client::blockingWrite).toList();
      writes.get(2).run();
      writes.get(0).run();
      SimDisk left = replicas.disks().getFirst().crashLosingAll(CrashClass.POWER);
      assertEquals("{0, 2}", log.subject().held(restarted, Map.of(0, left), 3).toString());
    }
  }

  @Test
  void shouldCatchALogThatDoesNotSync() throws Exception {
    assertTrue(LAB.crash(List.of(ReplicaLab.onLyingDisks())).getFirst().broken());
  }

  @Test
  @Tag("deep")
  void shouldNotPassAControlThatLosesNothing() {
    TestedReplicas honest = ReplicaLab.onLyingDisks().withLying(false);
    assertThrows(IllegalStateException.class, () -> LAB.control(honest, Trial.BYTES));
  }

  @Tag("deep")
  @ParameterizedTest
  @CsvSource({"GROUP, 1-1-1-synced", "ASYNC, 3-2-2-written", "ASYNC, 3-3-1-received"})
  void shouldNotBlameASoundLog(Variant variant, String quorum) throws Exception {
    LogSpec log = log(variant, quorum);
    List<Case> cases = new ArrayList<>();
    Set<Integer> failing = new HashSet<>();
    while (failing.size() < log.replicas()) {
      failing.add(failing.size());
      cases.add(new Case(log, failing, Fate.AWAY));
      cases.add(new Case(log, failing, Fate.BACK));
    }
    assertEquals(List.of(), LAB.logs(cases, 0).stream().filter(ReplicaLoss::broken).toList());
  }

  @Test
  void shouldRefuseWhatItCannotCut() {
    assertFalse(ReplicaLab.covers(log(Variant.MEMORY, "3-2-2-received")));
    LogSpec single = LogSpec.of(WalOptions.of(Variant.GROUP));
    assertThrows(IllegalArgumentException.class, () -> new Case(single, LEADER, Fate.BACK));
  }
}
