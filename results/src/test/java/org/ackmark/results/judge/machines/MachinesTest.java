package org.ackmark.results.judge.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Limit;
import org.ackmark.results.show.export.MachinesExport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachinesTest {
  @TempDir private Path folder;

  private DiskRun run(String name) {
    return DiskRun.at(folder.resolve(name));
  }

  /** The table of all runs in the folder, by name. */
  private Machines machines() {
    MachinesReader reader = new MachinesReader();
    reader.add(null, folder);
    assertEquals(List.of(), reader.leftOut());
    return Machines.of(reader.disks(), Map.of());
  }

  private static List<String> verdicts(Machines machines) {
    return machines.disks().stream()
        .map(disk -> disk.disk().host() + ": " + disk.verdict())
        .toList();
  }

  @Test
  void shouldRankTheFastestDiskFirstAndSayHowFarTheOthersAre() {
    DiskRun.fast(folder.resolve("a-slow"), 1_000);
    DiskRun.fast(folder.resolve("b-fast"), 10_000);
    DiskRun.fast(folder.resolve("c-alike"), 9_900);
    Machines machines = machines();
    assertEquals(
        List.of("b-fast: fastest", "c-alike: no significant difference", "a-slow: 10 % of fastest"),
        verdicts(machines));
    assertTrue(machines.groups().getFirst().leader().isEmpty());
  }

  @Test
  void shouldRankByTheWritersOfARunWithout64() {
    run("a").commits("group", 8, 900).commits("group", 32, 1_000).written();
    run("b").commits("group", 32, 2_000).commits("group", 8, 100).written();
    assertEquals(List.of("b: fastest", "a: 50 % of fastest"), verdicts(machines()));
    String json = MachinesExport.json(machines());
    assertTrue(json.contains("\"writers\"") && !json.contains("64Writers"), json);
  }

  @Test
  void shouldNameNoWinnerAgainstADisturbedRun() {
    run("a").commits("group", 64, 1_000).disturbed().written();
    run("b").commits("group", 64, 2_000).written();
    assertEquals("Inconclusive: the results of a are not reliable", machines().sentence());
  }

  @Test
  void shouldNotRankDisksThatWereMeasuredInDifferentWays() {
    run("a").observing(1_000).commits("group", 64, 1_000).written();
    run("b").observing(1_000).commits("group", 64, 2_000).written();
    run("c").observing(500).commits("group", 64, 90_000).written();
    Machines machines = machines();
    assertEquals(
        List.of("b: fastest", "a: 50 % of fastest", "c: not compared"), verdicts(machines));
    assertEquals(2, machines.groups().size());
    assertTrue(machines.groups().getFirst().leader().isPresent());
  }

  @Test
  void shouldShowOneRowForADiskThatWasMeasuredAgain() {
    run("first").commits("group", 64, 1_000).written();
    run("second").commits("group", 64, 2_000).later(1).written();
    MachinesReader reader = new MachinesReader();
    reader.add("db1", folder);
    List<RankedDisk> disks = Machines.of(reader.disks(), Map.of()).disks();
    assertEquals(List.of("second"), disks.stream().map(disk -> disk.disk().run().id()).toList());
    assertEquals(2, machines().disks().size(), "nothing says that these are one disk");
  }

  /**
   * Copied from a server, a run has the name of its time; a recorded one has that of its machine.
   */
  @Test
  void shouldCallAMachineByTheFolderThatTheUserNamed() throws IOException {
    Path server = Files.createDirectories(folder.resolve("db1/runs")).getParent();
    DiskRun.fast(server.resolve("runs/2026-12-21T120000Z-quick"), 1_000);
    Path recorded = Files.createDirectory(folder.resolve("recorded"));
    DiskRun.fast(recorded.resolve("2026-12-21-8core-nvme"), 1_000);
    MachinesReader reader = new MachinesReader();
    reader.add(null, server);
    reader.add(null, recorded);
    reader.add("mine", recorded);
    assertEquals(
        List.of("db1", "8core-nvme", "mine"),
        reader.disks().stream().map(MeasuredDisk::host).toList());
  }

  @Test
  void shouldNameARunWithoutItsMainFileAndShowTheOthers() throws IOException {
    run("a").commits("group", 64, 1_000).written();
    Path lacking = run("b").commits("group", 64, 1_000).written();
    Files.delete(lacking.resolve("run.json"));
    MachinesReader reader = new MachinesReader();
    reader.add(null, folder);
    assertEquals(1, reader.disks().size());
    assertEquals(1, reader.leftOut().size());
    assertTrue(reader.leftOut().getFirst().startsWith(lacking + ": "), reader.leftOut()::toString);
  }

  @Test
  void shouldSayThatARunOfCrashesHasNoCosts() throws IOException {
    Path crashes = run("a").crashed(row("group", CrashSamples.nothingLost(24))).written();
    Files.deleteIfExists(crashes.resolve("observations.jsonl"));
    MachinesReader reader = new MachinesReader();
    reader.add(null, crashes);
    assertEquals(List.of(crashes + ": contains no benchmark run"), reader.leftOut());
  }

  @Test
  void shouldMarkTheRunOfAnotherVersion() {
    run("a").commits("group", 64, 3_000).written();
    run("b").commits("group", 64, 2_000).by("0.2.0").written();
    run("c").commits("group", 64, 1_000).written();
    List<RankedDisk> disks = machines().disks();
    assertEquals(
        List.of(List.of(), List.of("measured with Ackmark version 0.2.0, not 0.1.0"), List.of()),
        disks.stream().map(RankedDisk::remarks).toList());
  }

  @Test
  void shouldNotLetACrashTestVouchForADiskThatDropsSyncs() {
    CrashRow kept = row("group", CrashSamples.nothingLost(24));
    run("honest").commits("group", 64, 1_000).crashed(kept).written();
    run("overlay").commits("group", 64, 90_000).crashed(kept).droppingSyncs().written();
    assertEquals(List.of("honest: fastest", "overlay: ignores flushes"), verdicts(machines()));
    assertEquals(
        List.of(true, false),
        machines().disks().stream().map(it -> it.disk().lossKnown().passed()).toList());
  }

  @Test
  void shouldNotCallADiskFastThatSyncsWithoutAFlush() {
    run("honest").commits("group", 64, 1_000).probed(300_000L, null, 1).written();
    run("lying").commits("group", 64, 90_000).probed(3_000L, null, 0).written();
    assertEquals(List.of("honest: fastest", "lying: ignores flushes"), verdicts(machines()));
  }

  @Test
  void shouldLeaveOutALogThatLostAcknowledgedData() {
    CrashRow lost = row("group", CrashSamples.lost(3, 2));
    CrashRow kept = row("sync", CrashSamples.nothingLost(24));
    run("a").commits("group", 64, 9_000).commits("sync", 64, 800).crashed(lost, kept).written();
    run("b").commits("group", 64, 9_000).crashed(lost).written();
    run("c").commits("group", 64, 500).written();
    List<RankedDisk> disks = machines().disks();
    assertEquals(
        List.of("a: fastest", "c: 63 % of fastest", "b: loses data"), verdicts(machines()));
    assertEquals("sync", disks.getFirst().disk().log().variant());
    assertEquals(kept, disks.getFirst().disk().log().loss());
    assertNull(disks.get(1).disk().log().loss());
  }

  private static CrashRow row(
      String variant, org.ackmark.results.judge.crash.CrashOutcome outcome) {
    return CrashRow.of(
        CrashSamples.log(variant, Guarantee.POWER_LOSS), CrashClass.POWER, "ext4", outcome);
  }

  @Test
  void shouldNotCountALogThatMayLoseDataAsDurable() {
    run("a").commits("async", 64, 90_000).commits("group", 64, 1_000).written();
    assertEquals("group", machines().disks().getFirst().disk().log().variant());
  }

  /** Otherwise the slower a disk is, the faster it looks. */
  @Test
  void shouldCountAProbeWithTooFewSyncsAsSlow() {
    run("a")
        .commits("group", 64, 1_000)
        .probed(200_000L, 300_000L, 1)
        .probed(250_000L, 400_000L, 1)
        .probed(900_000L, null, 1)
        .written();
    run("b")
        .commits("group", 64, 900)
        .probed(200_000L, 300_000L, 1)
        .probed(900_000L, null, 1)
        .probed(900_000L, null, 1)
        .written();
    List<RankedDisk> disks = machines().disks();
    assertEquals(250_000, disks.getFirst().disk().fdatasync().p50Ns());
    assertEquals(400_000, disks.getFirst().disk().fdatasync().p99Ns());
    assertNull(disks.getLast().disk().fdatasync().p99Ns());
  }

  @Test
  void shouldDivideByThePriceOfItsHost() {
    Path run = DiskRun.fast(folder.resolve("run"), 1_000);
    MachinesReader reader = new MachinesReader();
    reader.add("db1", run);
    Map<String, Price> prices = Map.of("db1", new Price("40 €", 40, "€"));
    assertEquals(
        25, Machines.of(reader.disks(), prices).disks().getFirst().commitsPerSecondPerPrice());
  }

  @Test
  void shouldNotCreditADiskWithWhatTheCpuDecided() {
    run("a").commits("group", 64, 1_000).limitedBy(Limit.Cause.SYNC_TIME).written();
    run("b").commits("group", 64, 2_000).limitedBy(Limit.Cause.SYNC_TIME).written();
    assertFalse(machines().sentence().contains("CPU"), machines().sentence());
    run("c").commits("group", 64, 4_000).limitedBy(Limit.Cause.ONE_CORE).written();
    assertTrue(machines().sentence().contains("The CPU limited c, so"), machines().sentence());
  }
}
