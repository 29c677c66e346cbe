package org.ackmark.wal.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ackmark.wal.ForwardingWal;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.function.Executable;

/** Small logs and stores for the tests of backups, and what they hold. */
final class Backups {
  private Backups() {}

  static Wal log(Disk disk) throws IOException {
    return Machine.of(disk, Variant.GROUP).opener().open(disk, 0);
  }

  /** Returns a new log with these records. */
  static Wal log(String... records) throws Exception {
    Wal log = log(new SimDisk("source"));
    commit(log, records);
    return log;
  }

  static void commit(Wal log, String... records) throws Exception {
    for (String record : records) {
      log.commit(log.append(UTF_8.encode(record)));
    }
  }

  interface BeforeCall {
    void of(String method) throws IOException;
  }

  /** Hides the class of a log, as a user's wrapper does. */
  static Wal wrapped(Wal log, BeforeCall before) {
    return (Wal)
        Proxy.newProxyInstance(
            Wal.class.getClassLoader(),
            new Class<?>[] {Wal.class},
            (_, method, arguments) -> {
              before.of(method.getName());
              try {
                return method.invoke(log, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  /** A wrapper from before {@link Wal#directory} and {@link Wal#originOf}. */
  static Wal hiding(Wal log) {
    return new ForwardingWal(log) {
      @Override
      public Optional<Disk> directory() {
        return Optional.empty();
      }

      @Override
      public long originOf(long lsn) {
        return 0;
      }
    };
  }

  static LogStore store(Disk disk) throws IOException {
    return Machine.of(disk, Variant.GROUP).open();
  }

  static void put(LogStore store, String... keys) throws Exception {
    for (String key : keys) {
      store.put(Bytes.utf8(key), Bytes.utf8(key));
    }
  }

  /** Opens a log, and returns its first LSN and its records, such as {@code 3: c d}. */
  static String records(Disk disk) throws IOException {
    try (Wal log = log(disk)) {
      StringBuilder all = new StringBuilder(log.firstLsn() + ":");
      log.replay(log.firstLsn(), (_, record) -> all.append(' ').append(UTF_8.decode(record)));
      return all.toString();
    }
  }

  /** Opens a store, and returns those of its keys that are single letters, such as {@code abc}. */
  static String keys(Disk disk) throws IOException {
    try (LogStore store = store(disk)) {
      StringBuilder all = new StringBuilder();
      for (char key = 'a'; key <= 'z'; key++) {
        all.append(store.get(Bytes.utf8("" + key)).isPresent() ? "" + key : "");
      }
      return all.toString();
    }
  }

  static SimDisk restored(Disk backup) throws IOException {
    SimDisk target = new SimDisk("restored");
    Backup.restore(backup, target);
    return target;
  }

  static void touch(Disk disk, String name) throws IOException {
    disk.create(name, FileMethod.FDATASYNC).close();
  }

  static void write(Disk disk, String name, byte[] bytes) throws IOException {
    try (Arena arena = Arena.ofConfined();
        LogFile file = disk.create(name, FileMethod.FDATASYNC)) {
      file.write(arena.allocateFrom(ValueLayout.JAVA_BYTE, bytes), 0, bytes.length, 0);
    }
  }

  /** Writes the beginning of a term file, which makes the directory a replica's. */
  static void markAsReplica(Disk disk) throws IOException {
    write(disk, "terms", "ACKTERM1".getBytes(UTF_8));
  }

  static Map<String, ByteBuffer> files(SimDisk disk) throws IOException {
    Map<String, ByteBuffer> files = new TreeMap<>();
    for (String name : disk.list()) {
      files.put(name, ByteBuffer.wrap(disk.contents(name)));
    }
    return files;
  }

  /**
   * Requires that the call throws with {@code text} in its message, and never writes to the disk.
   */
  static void assertRefused(String text, SimDisk unchanged, Executable call) {
    long operations = unchanged.operations();
    String message = assertThrows(IOException.class, call).getMessage();
    assertTrue(message.contains(text), message);
    assertEquals(operations, unchanged.operations(), "changes to " + unchanged);
  }
}
