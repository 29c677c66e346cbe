package org.ackmark.wal.errors;

import static org.ackmark.wal.errors.ShortOfMemory.attempt;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.SimDisk;

/** A log is opened, called in every way by two threads, closed, and opened again. */
public class LogLifecycle implements Callable<Void> {
  /** Small, so that segments change and records need memory of their own. */
  protected final WalOptions options;

  /** Takes the label of a variant, whose class is another one in this class loader. */
  public LogLifecycle(String variant) {
    this.options = small(variant);
  }

  static WalOptions small(String variant) {
    return WalOptions.of(Variant.labelled(variant).orElseThrow())
        .withSegmentBytes(24 << 10)
        .withBufferBytes(16 << 10)
        .withGroup(8 << 10, 0, 5);
  }

  /** Opens the log; a lifecycle opens each disk twice. */
  protected Wal open(Disk disk) throws IOException {
    return Wal.open(disk, options);
  }

  @Override
  public Void call() throws Exception {
    return ShortOfMemory.inBackground(this::live).call();
  }

  private void live() throws Exception {
    SimDisk disk = new SimDisk("sim");
    Wal[] opened = {null};
    if (!attempt(() -> opened[0] = open(disk))) {
      Heap.recover();
      opened[0] = open(disk);
    }
    Wal log = opened[0];
    Promises promises = new Promises(log);
    Callable<Void> other = ShortOfMemory.inBackground(() -> commitSome(promises, log.level()));
    commitSome(promises, Level.SYNCED);
    other.call();
    attempt(() -> log.replay(1, (_, _) -> {}));
    attempt(() -> log.truncateBefore(Math.min(log.durableLsn(), 9)));
    attempt(() -> log.truncateAfter(log.appendedLsn()));
    commitSome(promises, log.level());
    ShortOfMemory.close(log);
    try (Wal again = open(disk)) {
      promises.requireKept(again);
    }
  }

  private static void commitSome(Promises promises, Level level) {
    for (int bytes : new int[] {100, 3000, 6000}) {
      attempt(() -> promises.commit(bytes, level));
      attempt(() -> promises.listen(bytes));
    }
  }
}
