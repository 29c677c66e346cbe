package org.ackmark.bench.crash.killed;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.crash.lab.BareRecovery;
import org.ackmark.bench.crash.lab.BenchmarkLoad;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.CrashWorkload;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.ScriptedLog;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.machine.StandardOutput;
import org.ackmark.bench.process.Tasks;
import org.ackmark.results.model.Reason;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;

/**
 * The main class of the child JVM that a crash test kills. Runs each {@link VictimTask} from
 * standard input on a separate thread, and reports to standard output. Exits at the end of input,
 * which means that the parent has exited.
 */
final class Victim {
  private Victim() {}

  /** Never returns: the process ends without closing a log. */
  public static void main(String[] args) throws IOException {
    VictimPipe pipe = VictimPipe.open(new StandardOutput().reserve());
    CountDownLatch release = new CountDownLatch(1);
    try (DataInputStream input = new DataInputStream(new BufferedInputStream(System.in))) {
      for (int index = 0; input.readBoolean(); index++) {
        VictimLog victim =
            new VictimLog(index, RecordCodec.read(VictimTask.class, input), pipe, release);
        Thread.ofPlatform().daemon().name("log-" + index).start(victim);
      }
      release.countDown();
      input.readBoolean(); // blocks until the input ends
    } catch (EOFException e) {
      Runtime.getRuntime().halt(0); // the parent has ended
    }
  }

  /** One log in a victim, from its recovery until the process is killed. */
  private static final class VictimLog implements Runnable {
    /** Long enough for the log to write an idle mark. */
    private static final Duration PAUSE = Duration.ofNanos(3 * SmallLog.IDLE_MARK_NS);

    private final int index;
    private final VictimTask task;
    private final VictimPipe pipe;
    private final CountDownLatch release;
    private TrappedDisk disk; // null without a trap
    private long recoveryNs;

    VictimLog(int index, VictimTask task, VictimPipe pipe, CountDownLatch release) {
      this.index = index;
      this.task = task;
      this.pipe = pipe;
      this.release = release;
    }

    @Override
    public void run() {
      RecoveryFinding found =
          task.script().numbered()
              ? recoverBare()
              : ScriptedLog.inspect(this::open, task.script(), this::continueWriting);
      if (!found.valid()) {
        pipe.found(index, found);
      }
    }

    private RecoveryFinding recoverBare() {
      BareRecovery recovery = task.subject().bare(Path.of(task.directory()), task.script());
      if (task.reopens()) {
        RecoveryFinding first = recovery.inspect(task.script());
        if (!first.valid()) {
          return first;
        }
      }
      return recovery.inspect(task.script(), this::continueBare);
    }

    private ScriptedLog open() throws IOException {
      Path directory = Path.of(task.directory());
      long startNs = System.nanoTime();
      ScriptedLog log =
          task.subject().open(task.trap() == null ? new PosixDisk(directory) : trapped(directory));
      recoveryNs = System.nanoTime() - startNs;
      return log;
    }

    private Disk trapped(Path directory) throws IOException {
      disk = new TrappedDisk(new PosixDisk(directory), task.trap(), this::awaitKill);
      return disk;
    }

    private void awaitKill() {
      pipe.trapped(index);
      parkForEver();
    }

    private void parkForEver() {
      while (true) {
        LockSupport.park(this);
      }
    }

    private void continueWriting(ScriptedLog log) {
      if (disk != null) {
        disk.recovered();
      }
      resume(RecoveryFinding.valid(log.lastLsn(), recoveryNs), script -> write(log, script));
    }

    private void continueBare(Wal log, RecoveryFinding found) {
      resume(
          found,
          script ->
              new BenchmarkLoad(
                      log, script, task.writers(), commit -> pipe.acknowledged(index, commit))
                  .write());
      parkForEver(); // closing would sync, and after a failure other writers may still use the log
    }

    private void resume(RecoveryFinding found, Tasks.Action<RecordScript> writing) {
      pipe.found(index, found); // before the first write
      try {
        if (task.waits()) {
          release.await();
        }
        writing.on(task.script().resumedAfter(found));
      } catch (IOException | RuntimeException | InterruptedException e) {
        pipe.failed(index, Reason.of(e));
      }
    }

    private void write(ScriptedLog log, RecordScript script)
        throws IOException, InterruptedException {
      long foundLsn = script.resumptions().getLast();
      SplittableRandom random = new SplittableRandom(script.seed() ^ foundLsn);
      CrashWorkload.Habits habits =
          CrashWorkload.Habits.any(
              random,
              task.writers().count(),
              task.snapshotEvery(),
              task.writers().paceNs(),
              PAUSE,
              false);
      new CrashWorkload(log, ledger(script), habits, random).write(Long.MAX_VALUE);
    }

    private CrashWorkload.Ledger ledger(RecordScript script) {
      return new CrashWorkload.Ledger() {
        // A ring by LSN, with more slots than records are ever in flight.
        private final AtomicLongArray begunNs = new AtomicLongArray(1 << 12);

        @Override
        public void writing(long lsn) {
          begunNs.set(Math.floorMod(lsn, begunNs.length()), System.nanoTime());
        }

        @Override
        public RecordScript script() {
          return script;
        }

        // Stops the stall timer. The parent watches for hangs, because its own pause blocks the
        // device and the pipe.
        @Override
        public long judgedNs() {
          return System.nanoTime();
        }

        @Override
        public void acknowledged(RecordScript written, long lsn, Level level) {
          long fromNs = begunNs.get(Math.floorMod(lsn, begunNs.length()));
          pipe.acknowledged(index, new Commit(lsn, fromNs, System.nanoTime(), false, 0));
        }
      };
    }
  }
}
