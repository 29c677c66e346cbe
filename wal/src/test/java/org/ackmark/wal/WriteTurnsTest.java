package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Virtual threads that commit while another one writes, in logs that acknowledge a write. */
@Tag("concurrent")
class WriteTurnsTest {
  private static final int WAITING = 8;
  private static final int RECORD_BYTES = 3000;
  private static final int WRITE_BYTES = 4096; // one record, so each needs another turn

  private final long seed = Seeds.of(WriteTurnsTest.class);
  private final SimDisk disk = new SimDisk("sim");
  private final Hold hold = Hold.of(Operation.Kind.WRITE);

  private Background<Long> commit(Wal wal) {
    return Background.startVirtual(() -> {
      long lsn = Harness.append(wal, seed, 1, RECORD_BYTES);
      wal.commit(lsn);
      return lsn;
    });
  }

  /** The first is in its write, which does not cover the others. */
  private List<Background<Long>> crowd(Wal wal) throws InterruptedException {
    List<Background<Long>> all = new ArrayList<>(List.of(commit(wal)));
    hold.awaitArrivals(1);
    for (int i = 0; i < WAITING; i++) {
      all.add(commit(wal));
      all.getLast().awaitBlockedIn("writeUpTo");
    }
    return all;
  }

  @ParameterizedTest
  @EnumSource(names = {"BUFFERED", "ASYNC"})
  void shouldNotLeaveAThreadParkedThatTheWriteDidNotCover(Variant variant) throws Exception {
    try (Wal wal = Wal.open(disk, Harness.lazy(variant).withGroup(WRITE_BYTES, 0, 1))) {
      disk.hook(hold);
      try {
        List<Background<Long>> all = crowd(wal);
        Background<Long> interrupted = all.remove(1);
        interrupted.thread().interrupt();
        assertInstanceOf(InterruptedException.class, interrupted.failure(), "during the write");
        hold.release();
        Background.joinAll(all);
        assertEquals(1 + WAITING, wal.writtenLsn());
      } finally {
        hold.release();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"BUFFERED", "ASYNC"})
  void shouldNotLeaveAThreadParkedWhenTheWriteFails(Variant variant) throws Exception {
    Wal wal = Wal.open(disk, Harness.lazy(variant));
    disk.hook(operation -> {
      hold.before(operation);
      if (operation.kind() == Operation.Kind.WRITE && operation.name().startsWith("segment-")) {
        throw new IOException("broken");
      }
    });
    List<Background<Long>> all = crowd(wal);
    hold.release();
    all.forEach(each -> assertInstanceOf(WalFailedException.class, each.failure()));
    Harness.closeFailed(wal);
  }

  /** Pinned threads that wait for the turn could keep its holder from ever running again. */
  @Test
  void shouldNotKeepTheTurnWhileWaitingForASync() throws Exception {
    Hold sync = Hold.of(Operation.Kind.SYNC);
    try (Wal wal =
        Wal.open(disk, Harness.lazy(Variant.ASYNC).withInterval(1, 1, RECORD_BYTES / 2))) {
      disk.hook(sync);
      try {
        List<Background<Long>> both = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
          both.add(commit(wal));
          both.getLast().awaitBlockedIn("awaitSync");
        }
        sync.release();
        Background.joinAll(both);
      } finally {
        sync.release();
      }
    }
  }
}
