package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Failure;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoreSubjectTest {
  private static final ReplicaLab LAB = new ReplicaLab(7);

  private static LogSpec log(Variant variant, String quorum) {
    return LogSpec.of(WalOptions.of(variant)).on(Replication.labelled("log-" + quorum));
  }

  private static List<ReplicaLoss> crash(TestedReplicas store) throws Exception {
    return LAB.crash(List.of(store));
  }

  private static List<Failure> broken(List<ReplicaLoss> rows) {
    return rows.stream().filter(ReplicaLoss::broken).map(ReplicaLoss::failure).toList();
  }

  @Test
  @Tag("deep")
  void shouldNotBlameSoundStoresOrCrashThemTooRarely() throws Exception {
    List<ReplicaLoss> rows =
        LAB.stores(
            List.of(
                LogSpec.of(WalOptions.of(Variant.ASYNC)),
                log(Variant.ASYNC, "3-2-2-written"),
                log(Variant.ASYNC, "2-1-2-received")));

    assertEquals(List.of(), broken(rows), rows::toString);
    assertTrue(
        rows.stream()
            .map(ReplicaLoss::coverage)
            .allMatch(
                it -> it.blocking() > 0 && it.callbacks() > 0 && it.maxRecordBytes() == 1024));
    assertEquals(2, rows.stream().filter(ReplicaLoss::bounded).count());
    assertTrue(rows.stream().allMatch(it -> it.cuts() >= ReplicaLoss.MIN_CUTS));
  }

  @Test
  void shouldCatchReplicasThatIgnoreTheirLimitsAndTheirQuorum() throws Exception {
    TestedReplicas careless =
        TestedReplicas.store(log(Variant.ASYNC, "2-1-2-written"))
            .running(Variant.BUFFERED, new Quorum(2, 2, 1, Level.WRITTEN));

    assertEquals(List.of(Failure.POWER, Failure.MACHINE), broken(crash(careless)));
  }

  @Test
  @Tag("deep")
  void shouldCatchAQuorumThatLosesPutsInOneReboot() throws Exception {
    TestedReplicas sound = TestedReplicas.store(log(Variant.MMAP, "4-2-3-written"));
    assertEquals(List.of(), broken(crash(sound)));
    assertEquals(
        List.of(Failure.MACHINE),
        broken(crash(sound.running(Variant.MMAP, new Quorum(3, 2, 2, Level.WRITTEN)))));
  }

  @Test
  @Tag("deep")
  void shouldCatchAQuorumThatSurvivesOnlyOneOfTwoMachines() throws Exception {
    TestedReplicas sound = TestedReplicas.store(log(Variant.GROUP, "5-3-3-synced"));
    List<ReplicaLoss> rows = crash(sound);
    assertEquals(List.of(), broken(rows), rows::toString);
    assertEquals(List.of(0, 1), rows.getLast().failing());
    assertEquals(Fate.AWAY_OR_BACK, rows.getLast().fate());
    assertEquals(
        List.of(Failure.MACHINE), broken(crash(sound.running(Variant.GROUP, Quorum.majority(3)))));
  }
}
