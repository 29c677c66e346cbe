package org.ackmark.bench.crash.killed;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.bench.crash.killed.KillPoint.Moment;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.sim.Operation;
import org.apache.commons.io.function.IORunnable;

/**
 * A disk wrapper that runs a callback when the log reaches a chosen {@link KillPoint}. The callback
 * runs on the calling thread and is expected to block until the process is killed. As thread-safe
 * as the wrapped disk.
 */
final class TrappedDisk extends ForwardingDisk {
  private final KillPoint.Trap trap;
  private final Runnable onTrap;
  private final AtomicInteger visits = new AtomicInteger();
  private volatile boolean recovering = true;

  TrappedDisk(Disk below, KillPoint.Trap trap, Runnable onTrap) {
    super(below);
    this.trap = trap;
    this.onTrap = onTrap;
  }

  /** Ends the recovery; later operations belong to normal work. */
  void recovered() {
    recovering = false;
  }

  private void at(Moment now, Operation.Kind kind, String name) {
    if (triggers(now, kind, name)) {
      onTrap.run();
    }
  }

  private boolean triggers(Moment now, Operation.Kind kind, String name) {
    return trap.point().isAt(now, kind, name, recovering) && visits.incrementAndGet() == trap.nth();
  }

  private void around(Operation.Kind kind, String name, IORunnable call) throws IOException {
    at(Moment.BEFORE, kind, name);
    call.run();
    at(Moment.AFTER, kind, name);
  }

  @Override
  public LogFile create(String name, FileMethod method) throws IOException {
    at(Moment.BEFORE, Operation.Kind.CREATE, name);
    LogFile file = super.create(name, method);
    at(Moment.AFTER, Operation.Kind.CREATE, name);
    return file;
  }

  @Override
  public LogFile open(String name, FileMethod method) throws IOException {
    at(Moment.BEFORE, Operation.Kind.OPEN, name);
    LogFile file = super.open(name, method);
    at(Moment.AFTER, Operation.Kind.OPEN, name);
    return file;
  }

  @Override
  public void rename(String from, String to) throws IOException {
    around(Operation.Kind.RENAME, from, () -> super.rename(from, to));
  }

  @Override
  public void delete(String name) throws IOException {
    around(Operation.Kind.DELETE, name, () -> super.delete(name));
  }

  @Override
  public void sync() throws IOException {
    around(Operation.Kind.SYNC_DIRECTORY, ".", super::sync);
  }

  @Override
  protected LogFile wrap(LogFile file, String name, FileMethod method) {
    return new TrappedFile(file, name, method.direct() ? blockBytes() : 1);
  }

  private final class TrappedFile extends ForwardingFile {
    private final String name;
    private final int blockBytes;

    TrappedFile(LogFile below, String name, int blockBytes) {
      super(below);
      this.name = name;
      this.blockBytes = blockBytes;
    }

    @Override
    public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
        throws IOException {
      at(Moment.BEFORE, Operation.Kind.WRITE, name);
      if (triggers(Moment.HALFWAY, Operation.Kind.WRITE, name)) {
        long halfBytes = lengthBytes / 2 / blockBytes * blockBytes;
        super.write(source, sourceOffset, halfBytes, fileOffset);
        onTrap.run();
      }
      super.write(source, sourceOffset, lengthBytes, fileOffset);
      at(Moment.AFTER, Operation.Kind.WRITE, name);
    }

    @Override
    public long read(MemorySegment target, long targetOffset, long lengthBytes, long fileOffset)
        throws IOException {
      at(Moment.BEFORE, Operation.Kind.READ, name);
      return super.read(target, targetOffset, lengthBytes, fileOffset);
    }

    @Override
    public void sync() throws IOException {
      around(Operation.Kind.SYNC, name, super::sync);
    }

    @Override
    public void resize(long sizeBytes) throws IOException {
      around(Operation.Kind.RESIZE, name, () -> super.resize(sizeBytes));
    }
  }
}
