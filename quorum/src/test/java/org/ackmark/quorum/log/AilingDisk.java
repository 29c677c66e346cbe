package org.ackmark.quorum.log;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.ackmark.quorum.net.Timer;
import org.ackmark.quorum.sim.EventLoop;
import org.ackmark.quorum.sim.SimCluster;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;

/**
 * A simulated disk that serves records well, but has little room for the copy of a snapshot, or
 * takes long to read it. Such a read blocks the replica's background thread: the rest of the
 * simulation goes on within the call.
 */
final class AilingDisk {
  long copyRoomBytes = Long.MAX_VALUE;
  Duration wholeRead = Duration.ZERO;
  long wholeBytes; // 0 stands for the size that the copy has reached
  long refusedWrites;
  long slowReads;

  private final EventLoop loop;

  AilingDisk(EventLoop loop) {
    this.loop = loop;
  }

  Disk over(Disk disk) {
    return new ForwardingDisk(disk) {
      @Override
      protected LogFile wrap(LogFile file, String name, FileMethod method) {
        return name.startsWith("snapshot") && name.endsWith(".tmp") ? new Copy(file) : file;
      }
    };
  }

  private final class Copy extends ForwardingFile {
    Copy(LogFile file) {
      super(file);
    }

    @Override
    public void write(MemorySegment from, long at, long bytes, long offset) throws IOException {
      if (offset + bytes > copyRoomBytes) {
        refusedWrites++;
        throw new NoSpaceException("No space left on device");
      }
      super.write(from, at, bytes, offset);
    }

    @Override
    public long read(MemorySegment to, long at, long bytes, long offset) throws IOException {
      if (wholeRead.isPositive()) {
        slowReads++;
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.after(
            wholeRead.toNanos() * bytes / Math.max(wholeBytes, sizeBytes()),
            () -> done.complete(null));
        loop.runUntil(done::isDone, SimCluster.PATIENCE);
      }
      return super.read(to, at, bytes, offset);
    }
  }

  /** Workers whose background tasks wait for each other, as on a real thread. */
  Workers workers(Timer timer) {
    Deque<Runnable> tasks = new ArrayDeque<>();
    Executor serial =
        task -> {
          tasks.add(task);
          if (tasks.size() == 1) {
            runNext(timer, tasks);
          }
        };
    return new ExecutorWorkers(task -> timer.schedule(0, task), serial, false, () -> {});
  }

  private static void runNext(Timer timer, Deque<Runnable> tasks) {
    timer.schedule(
        0,
        () -> {
          tasks.element().run();
          tasks.remove();
          if (!tasks.isEmpty()) {
            runNext(timer, tasks);
          }
        });
  }
}
