package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.commons.io.function.IORunnable;

/**
 * A shutdown hook that unmounts all file systems mounted by this process and rejects further
 * mounts. The hook also runs on Ctrl-C.
 */
final class UnmountAtExit {
  /** Limits how long a mount that hangs can delay the end of the process. */
  private static final int TIMEOUT_S = 5;

  private static final ReadWriteLock RUNNING = new ReentrantReadWriteLock();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(UnmountAtExit::leaveNothing, "unmount"));
  }

  private UnmountAtExit() {}

  /**
   * Runs {@code mounting}.
   *
   * @throws InterruptedIOException if this process is ending
   */
  static void orMount(IORunnable mounting) throws IOException {
    if (!RUNNING.readLock().tryLock()) {
      throw new InterruptedIOException("can't mount a file system while Ackmark is shutting down");
    }
    try {
      mounting.run();
    } finally {
      RUNNING.readLock().unlock();
    }
  }

  private static void leaveNothing() {
    try {
      MountOwner self = MountOwner.self();
      boolean alone = RUNNING.writeLock().tryLock(TIMEOUT_S, TimeUnit.SECONDS);
      LeftoverMounts.remove(self::equals);
      if (!alone) {
        System.err.println(
            "a file system was still being mounted at exit; the next crash test will unmount it");
      }
    } catch (IOException | InterruptedException e) {
      System.err.println("could not unmount the test file systems: " + e.getMessage());
    }
  }
}
