package org.ackmark.wal;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.wal.Harness.Home;
import org.ackmark.wal.io.Disk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;

/**
 * An open log for each test of a contract. Tests of one kind of log extend the contract and say
 * which variants run in which homes, and how a log is opened.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public abstract class LogFixture {
  /** How each copy of the log syncs. */
  @Parameter(0)
  protected Variant variant;

  /** Where the log lives. */
  @Parameter(1)
  protected Home home;

  /** Empty, for logs that live on a real disk. */
  @TempDir protected Path directory;

  final long seed = Seeds.of(WalContract.class);
  Disk disk;
  Wal wal;

  /** Opens the log in {@code disk}. */
  protected Wal open(Disk disk, WalOptions options) throws IOException {
    return Wal.open(disk, options);
  }

  /** Whether listeners may wait for the log; they may not on the thread of a network. */
  protected boolean listenersMayBlock() {
    return true;
  }

  @BeforeEach
  void openEmpty() throws IOException {
    disk = home.disk(directory, variant);
    open();
  }

  @AfterEach
  void close() throws Exception {
    Harness.close(wal);
  }

  void open() throws IOException {
    wal = open(disk, Harness.small(variant));
  }

  void reopen() throws Exception {
    Harness.close(wal);
    open();
  }
}
