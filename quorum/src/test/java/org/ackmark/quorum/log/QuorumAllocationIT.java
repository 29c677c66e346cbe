package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Wal;
import org.ackmark.wal.errors.FailingAllocations;
import org.ackmark.wal.errors.Heap;
import org.ackmark.wal.errors.LogLifecycle;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.LogOpener;
import org.junit.jupiter.api.Test;

/** Each allocation of a replicated log fails once, at its leader or at a follower. */
class QuorumAllocationIT {
  /** A lifecycle of three replicas. */
  public static final class Lifecycle extends LogLifecycle {
    private static final LogOptions OPTIONS =
        LogOptions.DEFAULTS.withTimes(Duration.ofSeconds(10), Duration.ofMillis(20));

    private final Map<NodeId, Disk> disks = new TreeMap<>();

    public Lifecycle(String variant) {
      super(variant);
    }

    @Override
    protected Wal open(Disk disk) throws IOException {
      if (!disk.equals(disks.put(SimLogs.ATHENS, disk))) {
        disks.put(SimLogs.BYZANTIUM, new SimDisk("byzantium"));
        disks.put(SimLogs.CYRENE, new SimDisk("cyrene"));
      }
      return LocalLogs.open(disks, LogOpener.of(options), Quorum.majority(3), OPTIONS, 0)
          .closingAll();
    }
  }

  @Test
  void shouldWorkOrFailForGoodAndKeepWhatItAcknowledged() throws Exception {
    FailingAllocations loader = new FailingAllocations("org.ackmark.quorum.log.");
    int runs = Heap.failEachAllocation(loader.lifecycle(Lifecycle.class, "group"), 1);
    assertTrue(runs > 50, "vacuous: runs=" + runs);
  }
}
