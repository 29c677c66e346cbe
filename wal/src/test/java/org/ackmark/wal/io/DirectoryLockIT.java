package org.ackmark.wal.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.ackmark.wal.ChildJvm;
import org.ackmark.wal.errors.FailingAllocations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lock of a directory belongs to the open log, whatever else its process does. */
class DirectoryLockIT {
  private static final String KEPT_OUT = "this version: refused, released versions: refused\n";
  private static final String FREE = "this version: locked, released versions: locked\n";

  @TempDir private Path directory;

  /** Another process, which tries the lock as this version does and as released ones do. */
  static final class Other {
    private Other() {}

    public static void main(String[] arguments) throws IOException {
      Path directory = Path.of(arguments[0]);
      String now = "locked";
      try {
        new PosixDisk(directory).lock().close();
      } catch (LogLockedException e) {
        now = "refused";
      }
      try (FileChannel file = lockFile(directory)) {
        String released = file.tryLock() == null ? "refused" : "locked";
        System.out.println("this version: " + now + ", released versions: " + released);
      }
    }
  }

  private static FileChannel lockFile(Path directory) throws IOException {
    return FileChannel.open(
        directory.resolve(PosixDisk.LOCK_NAME),
        StandardOpenOption.CREATE,
        StandardOpenOption.WRITE);
  }

  private String otherProcess() throws Exception {
    return ChildJvm.run(Other.class, directory, List.of("--enable-native-access=ALL-UNNAMED"));
  }

  @Test
  void shouldStayLockedWhenTheProgramCopiesTheLockFile() throws Exception {
    assumeTrue(ForeignFunctions.missing().isEmpty(), "SKIPPED: only Linux has such locks");
    try (Closeable _ = new PosixDisk(directory).lock()) {
      Files.copy(directory.resolve(PosixDisk.LOCK_NAME), directory.resolve("copy"));
      assertEquals(KEPT_OUT, otherProcess());
    }
    assertEquals(FREE, otherProcess());
  }

  @Test
  void shouldKeepASecondClassLoaderOutAndStayLocked() throws Exception {
    Class<?> type = new FailingAllocations("none").loadClass(PosixDisk.class.getName());
    Object second = type.getConstructor(Path.class).newInstance(directory);
    try (Closeable _ = new PosixDisk(directory).lock()) {
      Throwable refusal =
          assertThrows(
              InvocationTargetException.class, () -> type.getMethod("lock").invoke(second));
      assertEquals(LogLockedException.class.getName(), refusal.getCause().getClass().getName());
      assertEquals(KEPT_OUT, otherProcess());
    }
    ((Closeable) type.getMethod("lock").invoke(second)).close();
  }

  @Test
  void shouldNotEndTheLockOfAReleasedVersionInThisProcessByTryingIt() throws Exception {
    try (FileChannel released = lockFile(directory)) {
      released.lock();
      assertThrows(LogLockedException.class, () -> new PosixDisk(directory).lock());
      assertThrows(LogLockedException.class, () -> new PosixDisk(directory).lock());
      assertEquals(KEPT_OUT, otherProcess());
    }
    new PosixDisk(directory).lock().close();
    assertEquals(FREE, otherProcess());
  }
}
