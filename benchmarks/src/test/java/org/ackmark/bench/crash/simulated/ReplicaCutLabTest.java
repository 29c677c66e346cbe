package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.ackmark.bench.crash.simulated.ReplicaCutLab.Case;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

/** Each expected loss here follows from the seeded lag, however the threads are scheduled. */
class ReplicaCutLabTest {
  private static final ReplicaCutLab LAB = new ReplicaCutLab(7, 0);
  private static final Set<Integer> LEADER = Set.of(0);
  private static final Set<Integer> ALL = Set.of(0, 1, 2);

  private static LogSpec log(Variant variant, String quorum) {
    return LogSpec.of(WalOptions.of(variant)).on(Replication.labelled("log-" + quorum));
  }

  private static List<String> outcomes(Case... cases) throws Exception {
    return LAB.measure(List.of(cases)).rows().stream().map(ReplicaCutLabTest::outcome).toList();
  }

  private static String outcome(ReplicaLoss row) {
    assertEquals(row.promised(), !row.lost(), row::toString);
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
  void shouldCatchALogThatDoesNotSync() throws Exception {
    assertTrue(LAB.control().rows().getFirst().broken());
  }

  @Test
  void shouldRefuseWhatItCannotCut() {
    assertFalse(ReplicaCutLab.covers(log(Variant.MEMORY, "3-2-2-received")));
    LogSpec single = LogSpec.of(WalOptions.of(Variant.GROUP));
    assertThrows(IllegalArgumentException.class, () -> new Case(single, LEADER, Fate.BACK));
  }
}
