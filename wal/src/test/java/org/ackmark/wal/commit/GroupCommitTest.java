package org.ackmark.wal.commit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.segment.Recovery;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The committer may check seldom only while no other thread's commit depends on it. */
@Tag("concurrent")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GroupCommitTest {
  private final GroupJoinWindow window = new GroupJoinWindow();
  private LogCore core;
  private GroupCommit policy;

  @BeforeEach
  void open() throws IOException {
    SimDisk disk = new SimDisk("sim");
    WalOptions options = WalOptions.of(Variant.GROUP).withSegmentBytes(1 << 16);
    core = new LogCore(options, disk.blockBytes(), Recovery.open(disk, options).writer(), 0);
    policy = new GroupCommit(core, window);
  }

  @AfterEach
  void close() throws IOException {
    policy.close();
    core.progress().completions().close();
    core.progress().completions().awaitEnd();
    core.closeFiles();
  }

  private boolean staysRelaxedAfterACommit() {
    window.relax();
    policy.listenerAdded(Level.SYNCED);
    return window.alert();
  }

  /** The completion thread, which would lead its group, may be in a listener that blocks. */
  @Test
  void shouldNotLetTheCommitterOversleepAnotherThreadsCommit() {
    assertFalse(staysRelaxedAfterACommit());
  }

  @Test
  void shouldNotAlertTheCommitterForTheCommitOfAListener() throws Exception {
    Progress progress = core.progress();
    long lsn = core.ring().offer(ByteBuffer.allocate(1));
    CompletableFuture<Boolean> relaxed = new CompletableFuture<>();
    AckListener commits = (_, _) -> relaxed.complete(staysRelaxedAfterACommit());
    policy.await(lsn, Level.SYNCED);
    progress.completions().add(lsn, progress.epoch(), Level.SYNCED, commits);
    progress.completions().added(lsn, Level.SYNCED);

    assertTrue(relaxed.get());
  }
}
