package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.StoreLoss;
import org.ackmark.results.judge.crash.StoreLoss.Failure;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoreCrashLabTest {
  private static final StoreCrashLab LAB = new StoreCrashLab(7);

  private static LogSpec log(Variant variant, String quorum) {
    return LogSpec.of(WalOptions.of(variant)).on(Replication.labelled("log-" + quorum));
  }

  private static List<Failure> broken(List<StoreLoss> rows) {
    return rows.stream().filter(StoreLoss::broken).map(StoreLoss::failure).toList();
  }

  @Test
  @Tag("deep")
  void shouldNotBlameSoundStoresOrCrashThemTooRarely() throws Exception {
    List<StoreLoss> rows =
        LAB.measure(
            List.of(
                LogSpec.of(WalOptions.of(Variant.ASYNC)),
                log(Variant.ASYNC, "3-2-2-written"),
                log(Variant.ASYNC, "2-1-2-received")));

    assertEquals(List.of(), broken(rows), rows::toString);
    assertTrue(
        rows.stream()
            .map(StoreLoss::coverage)
            .allMatch(
                it -> it.blocking() > 0 && it.callbacks() > 0 && it.maxRecordBytes() == 1024));
    assertEquals(2, rows.stream().filter(StoreLoss::bounded).count());
    assertTrue(rows.stream().allMatch(it -> it.crashes() >= StoreLoss.MIN_CRASHES));
  }

  @Test
  void shouldCatchReplicasThatIgnoreTheirLimitsAndTheirQuorum() throws Exception {
    TestedStore careless =
        TestedStore.of(log(Variant.ASYNC, "2-1-2-written"))
            .running(Variant.BUFFERED, new Quorum(2, 2, 1, Level.WRITTEN));

    assertEquals(List.of(Failure.POWER, Failure.MACHINE), broken(LAB.crash(careless)));
  }

  @Test
  @Tag("deep")
  void shouldCatchAQuorumThatLosesPutsInOneReboot() throws Exception {
    TestedStore sound = TestedStore.of(log(Variant.MMAP, "4-2-3-written"));
    assertEquals(List.of(), broken(LAB.crash(sound)));
    assertEquals(
        List.of(Failure.MACHINE),
        broken(LAB.crash(sound.running(Variant.MMAP, new Quorum(3, 2, 2, Level.WRITTEN)))));
  }

  @Test
  @Tag("deep")
  void shouldCatchAQuorumThatSurvivesOnlyOneOfTwoMachines() throws Exception {
    TestedStore sound = TestedStore.of(log(Variant.GROUP, "5-3-3-synced"));
    List<StoreLoss> rows = LAB.crash(sound);
    assertEquals(List.of(), broken(rows), rows::toString);
    assertEquals(2, rows.getLast().machines());
    assertEquals(
        List.of(Failure.MACHINE),
        broken(LAB.crash(sound.running(Variant.GROUP, Quorum.majority(3)))));
  }
}
