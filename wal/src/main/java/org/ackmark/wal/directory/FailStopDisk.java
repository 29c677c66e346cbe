package org.ackmark.wal.directory;

import java.io.IOException;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.LogFile;

/**
 * A fail-stop wrapper for a directory shared by several writers, such as a log and a key-value
 * store's snapshots. Once a sync of the directory has failed, every later sync fails too, and no
 * file can be created. The kernel reports an error only once, so a later sync that succeeds would
 * not prove that the earlier changes to the directory are durable. Thread-safe.
 */
public final class FailStopDisk extends ForwardingDisk {
  private IOException failure; // null while every sync has succeeded; guarded by this

  /** Creates a disk over {@code below}. Every writer of that directory must use this object. */
  public FailStopDisk(Disk below) {
    super(below);
  }

  @Override
  public LogFile create(String name, FileMethod method) throws IOException {
    requireSynced();
    return super.create(name, method);
  }

  private synchronized void requireSynced() throws IOException {
    if (failure != null) {
      throw new IOException(this + ": an earlier sync of the directory has failed", failure);
    }
  }

  /** {@inheritDoc} Runs one sync at a time, so that the next caller learns of a failure. */
  @Override
  public synchronized void sync() throws IOException {
    requireSynced();
    try {
      super.sync();
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }
}
