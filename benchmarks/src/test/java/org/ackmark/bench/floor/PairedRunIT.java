package org.ackmark.bench.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.ackmark.bench.floor.Pairing.CommitParts;
import org.ackmark.bench.floor.Pairing.Pair;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Link;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import org.junit.jupiter.api.Test;

class PairedRunIT {
  private static final int PAIRS = 4;

  private static final long SLICE_NS = 100_000_000;

  private static final PairedLoad SYNC =
      new PairedLoad(
          LogSpec.of(WalOptions.of(Variant.SYNC).withSegmentBytes(16 << 20)),
          ThreadKind.PLATFORM,
          1,
          1024);

  private final List<String> turns = Collections.synchronizedList(new ArrayList<>());

  @Test
  void sliceOfOneSideThatDoesNotAlternateOrDoesNothing() throws Exception {
    List<Integer> told = new ArrayList<>();
    Pairing pairing = run(SYNC, told::add);
    assertEquals(PAIRS, pairing.pairs().size());
    assertEquals(PAIRS, told.getLast());
    for (Pair pair : pairing.pairs()) {
      assertTrue(pair.commitsPerSecond() > 0 && pair.floorNs() > 0, pair::toString);
      assertTrue(pair.syncsPerCommit() >= 1, pair::toString);
      assertEquals(
          pair.commitsPerSecond() * pair.floorNs() / 1e9, pair.efficiency(), 1e-9, pair::toString);
    }
    assertTrue(turns.size() > 2 * told.size(), turns::toString);
  }

  @Test
  void groupThatSharesNoSyncOrIsComparedWithTheFloorOfOneRecord() throws Exception {
    PairedLoad load =
        new PairedLoad(
            LogSpec.of(WalOptions.of(Variant.GROUP).withSegmentBytes(16 << 20)),
            ThreadKind.CALLBACKS,
            8,
            1024);
    assertEquals(8 * 1024, load.groupBytes());
    List<Pair> pairs = run(load, done -> {}).pairs();
    for (Pair pair : pairs) {
      assertTrue(pair.syncsPerCommit() > 0, pair::toString);
      assertEquals(pair.commitsPerSecond() * pair.floorNs() / 1e9 / 8, pair.efficiency(), 1e-9);
    }
    assertTrue(pairs.stream().anyMatch(pair -> pair.syncsPerCommit() < 1), pairs::toString);
  }

  @Test
  void virtualWritersThatCommitNothing() throws Exception {
    PairedLoad load =
        new PairedLoad(
            LogSpec.of(WalOptions.of(Variant.MEMORY).withSegmentBytes(16 << 20)),
            ThreadKind.VIRTUAL,
            4,
            100);
    for (Pair pair : run(load, done -> {}).pairs()) {
      assertTrue(pair.commitsPerSecond() > 0, pair::toString);
      assertEquals(0, pair.syncsPerCommit(), pair::toString);
    }
  }

  @Test
  void logThatNeverSyncsAndLeavesItsPagesToTheFloor() throws Exception {
    PairedLoad load =
        new PairedLoad(
            LogSpec.of(WalOptions.of(Variant.BUFFERED).withSegmentBytes(16 << 20)),
            ThreadKind.PLATFORM,
            1,
            100);
    List<Long> unsyncedRecords = new ArrayList<>();
    try (DiskFolder folder = new DiskFolder();
        Sides sides = Sides.open(folder.path(), load, WarmUp.NONE, PosixDisk::new)) {
      Wal log = sides.trial().target().log();
      Pairing pairing =
          new PairedRun(load, sides)
              .run(PAIRS, SLICE_NS, _ -> unsyncedRecords.add(log.appendedLsn() - log.durableLsn()));
      for (Pair pair : pairing.pairs()) {
        assertTrue(pair.commitsPerSecond() > 0, pair::toString);
        assertTrue(pair.syncsPerCommit() > 0, "the cleaning is part of the cost");
      }
    }
    assertEquals(List.of(0L), unsyncedRecords.stream().distinct().toList());
  }

  @Test
  void interruptThatIsNoticedOnlyAtTheEnd() {
    List<Integer> told = new ArrayList<>();
    assertThrows(
        InterruptedException.class,
        () ->
            run(
                SYNC,
                done -> {
                  told.add(done);
                  Thread.currentThread().interrupt();
                }));
    assertEquals(1, told.size());
  }

  @Test
  void partsOfALogThatHasNone() throws Exception {
    assertTrue(run(SYNC, done -> {}).parts().isEmpty(), "a single log has no network");
    Quorum quorum = new Quorum(3, 2, 2, Level.WRITTEN);
    Replication written =
        new Replication(
            Protocol.LOG, quorum, Placement.PROCESSES, Link.PLAIN, Fault.NONE, null, null);
    PairedLoad load =
        new PairedLoad(
            LogSpec.of(WalOptions.of(Variant.SYNC).withSegmentBytes(16 << 20))
                .on(Optional.of(written)),
            ThreadKind.PLATFORM,
            1,
            1024);
    assertFalse(load.hasParts(), "there is no sync to take out");
  }

  /** The floor of a replicated log is a sync on every replica and a round trip. */
  @Test
  void replicaThatSyncsNothing() throws Exception {
    Quorum quorum = new Quorum(2, 1, 2, Level.SYNCED);
    Replication replication =
        new Replication(
            Protocol.LOG, quorum, Placement.PROCESSES, Link.PLAIN, Fault.NONE, null, null);
    PairedLoad load =
        new PairedLoad(
            LogSpec.of(WalOptions.of(Variant.GROUP).withSegmentBytes(16 << 20))
                .on(Optional.of(replication)),
            ThreadKind.CALLBACKS,
            8,
            1024);
    try (DiskFolder folder = new DiskFolder();
        Sides sides =
            Sides.open(folder.path(), load, WarmUp.fixed(10 * SLICE_NS), PosixDisk::new)) {
      Pairing pairing = new PairedRun(load, sides).run(PAIRS, SLICE_NS, done -> {});
      for (Pair pair : pairing.pairs()) {
        assertTrue(pair.commitsPerSecond() > 0 && pair.floorNs() > 0, pair::toString);
        assertTrue(pair.syncsPerCommit() >= 2.0 / 8, pair::toString); // one each for a group
      }
      assertEquals(PAIRS, pairing.parts().size());
      for (CommitParts parts : pairing.parts()) {
        assertTrue(parts.unsyncedNs() > 0 && parts.aloneNs() > 0 && parts.manyNs() > 0);
      }
      assertTrue( // 2 if it were left in
          pairing.parts().stream().anyMatch(parts -> parts.unsyncedSyncsPerCommit() < 0.5),
          pairing::toString);
    }
  }

  private Pairing run(PairedLoad load, IntConsumer progress)
      throws IOException, InterruptedException {
    Disks watched =
        path ->
            new WatchedDisk(
                new PosixDisk(path), () -> turn(path.endsWith("log") ? "log" : "floor"));
    try (DiskFolder folder = new DiskFolder();
        Sides sides = Sides.open(folder.path(), load, WarmUp.NONE, watched)) {
      return new PairedRun(load, sides).run(PAIRS, SLICE_NS, progress);
    }
  }

  private void turn(String side) {
    synchronized (turns) {
      if (turns.isEmpty() || !turns.getLast().equals(side)) {
        turns.add(side);
      }
    }
  }
}
