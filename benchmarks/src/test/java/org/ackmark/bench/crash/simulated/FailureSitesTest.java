package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

class FailureSitesTest {
  private static final int RECORDS = 50;

  private final FailureSites places = new FailureSites();
  private volatile String step;

  /** Returns the step of a log's work during which a sync would fail; "none" if none would. */
  private String failing(int opening) throws Exception {
    SimDisk disk = new SimDisk("opening " + opening);
    FailureSites.Failure failure = places.next(0);
    List<String> failed = new ArrayList<>();
    try (Wal log = Wal.open(disk, WalOptions.of(Variant.SYNC))) {
      disk.hook(operation -> {
        boolean ofTheLog =
            operation.name().startsWith("segment-"); // the next one is made meanwhile
        if (ofTheLog && operation.kind() == Operation.Kind.SYNC) {
          disk.sync(); // as if another thread worked meanwhile
          if (failure.beginsWith(operation, disk)) {
            failed.add(step);
          }
        }
      });
      step = "commit";
      for (int i = 0; i < RECORDS; i++) {
        log.commit(log.append(ByteBuffer.allocate(Long.BYTES)));
      }
      step = "mark";
      log.truncateBefore(2);
      step = "close";
    }
    assertTrue(failed.size() <= 1, failed::toString);
    return failed.isEmpty() ? "none" : failed.getFirst();
  }

  /** Both sync the same file, and there are many commits for each mark. */
  @Test
  void shouldLetTheSyncOfAMarkFailAsOftenAsThatOfACommit() throws Exception {
    assertEquals("commit", failing(0));
    assertEquals("mark", failing(1));
  }
}
