package org.ackmark.bench.crash.killed;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.crash.lab.ContentFault;
import org.ackmark.bench.crash.lab.CrashWorkload;
import org.ackmark.bench.crash.lab.Inspection;
import org.ackmark.bench.crash.lab.OpenedLog;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.wal.Level;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;

/**
 * The main class of the process that is killed. Reads {@link VictimTask} and works on each log with
 * its own thread. Reports on its standard output. Ends when its standard input ends, which means
 * that its parent has ended.
 */
final class Victim {
  private Victim() {}

  /** Never returns: the process ends without closing a log. */
  public static void main(String[] args) throws IOException {
    VictimPipe wire = new VictimPipe(new FileOutputStream(FileDescriptor.out));
    CountDownLatch letGo = new CountDownLatch(1);
    System.setOut(System.err); // keeps output of libraries out of the messages
    try (DataInputStream orders = new DataInputStream(new BufferedInputStream(System.in))) {
      for (int log = 0; orders.readBoolean(); log++) {
        VictimLog victim =
            new VictimLog(log, RecordCodec.read(VictimTask.class, orders), wire, letGo);
        Thread.ofPlatform().daemon().name("log-" + log).start(victim);
      }
      letGo.countDown();
      orders.readBoolean(); // blocks until the input ends
    } catch (EOFException e) {
      Runtime.getRuntime().halt(0); // the parent has ended
    }
  }

  /** One log in a victim, from its recovery until the process is killed. */
  private static final class VictimLog implements Runnable {
    /** Long enough for the log to write an idle mark. */
    private static final Duration PAUSE = Duration.ofNanos(3 * KillLab.IDLE_MARK_NS);

    private final int log;
    private final VictimTask orders;
    private final VictimPipe wire;
    private final CountDownLatch letGo;
    private TrappedDisk disk; // null without a trap
    private long recoveryNs;

    VictimLog(int log, VictimTask orders, VictimPipe wire, CountDownLatch letGo) {
      this.log = log;
      this.orders = orders;
      this.wire = wire;
      this.letGo = letGo;
    }

    @Override
    public void run() {
      RecoveryFinding found = Inspection.of(this::open, orders.script(), this::writeOn);
      if (!found.sound()) {
        wire.found(log, found);
      }
    }

    private OpenedLog open() throws IOException {
      Path directory = Path.of(orders.directory());
      long startNs = System.nanoTime();
      OpenedLog specimen =
          orders.trap() == null
              ? orders.subject().open(directory)
              : orders.subject().open(trapped(directory));
      recoveryNs = System.nanoTime() - startNs;
      return specimen;
    }

    private Disk trapped(Path directory) throws IOException {
      disk = new TrappedDisk(new PosixDisk(directory), orders.trap(), this::waitForDeath);
      return disk;
    }

    private void waitForDeath() {
      wire.trapped(log);
      while (true) {
        LockSupport.park(this);
      }
    }

    private void writeOn(OpenedLog specimen) {
      if (disk != null) {
        disk.recovered();
      }
      long foundLsn = specimen.lastLsn();
      wire.found(
          log,
          new RecoveryFinding(
              foundLsn, ContentFault.NONE, "", recoveryNs)); // before the first write
      try {
        write(specimen, orders.script().resumedAfter(foundLsn));
      } catch (IOException | RuntimeException | InterruptedException e) {
        wire.failed(log, e.toString());
      }
    }

    private void write(OpenedLog specimen, RecordScript script)
        throws IOException, InterruptedException {
      if (orders.waits()) {
        letGo.await();
      }
      SplittableRandom random = new SplittableRandom(script.seed() ^ foundLsn(script));
      CrashWorkload.Habits habits =
          CrashWorkload.Habits.any(
              random, orders.outstanding(), orders.snapshotEvery(), orders.paceNs(), PAUSE, false);
      new CrashWorkload(specimen, told(script), habits, random).write(Long.MAX_VALUE);
    }

    private static long foundLsn(RecordScript script) {
      return script.resumptions().getLast();
    }

    private CrashWorkload.Ledger told(RecordScript script) {
      return new CrashWorkload.Ledger() {
        @Override
        public RecordScript script() {
          return script;
        }

        @Override
        public void acknowledged(RecordScript written, long lsn, Level level) {
          wire.acknowledged(log, lsn, System.nanoTime());
        }
      };
    }
  }
}
