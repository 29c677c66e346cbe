package org.ackmark.wal.released;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/**
 * The logs that a released version wrote, and what is in them. {@link #main} wrote them, with the
 * classes of the release; {@code src/test/resources/released/README.md} says how.
 *
 * @param name of the archive, and of the variant that wrote it
 * @param firstLsn where it was cleaned up to
 * @param cutLsn after this LSN it was cut off, and went on with other records
 * @param lastLsn its last record
 */
public record LogSample(String name, long firstLsn, long cutLsn, long lastLsn) {
  /** All of them. */
  static final List<LogSample> ALL =
      List.of(
          new LogSample("async", 1, 180, 180),
          new LogSample("direct", 1, 180, 180),
          new LogSample("mmap-group", 1, 180, 180),
          new LogSample("group", 60, 150, 180),
          new LogSample("mmap-killed", 1, 299, 299),
          new LogSample("group-direct-killed", 1, 237, 237));

  private static final int LARGE_BYTES = 20_000; // more than a segment holds

  /** The bytes of a record, which follow from its LSN. */
  byte[] record(long lsn) {
    return bytes(lsn, lsn <= cutLsn ? 1 : 2);
  }

  private static byte[] bytes(long lsn, int incarnation) {
    byte[] record = new byte[lsn % 50 == 0 ? LARGE_BYTES : 1 + (int) (lsn * 97 % 700)];
    for (int i = 0; i < record.length; i++) {
      record[i] = (byte) (lsn + 7L * i + 100L * incarnation);
    }
    return record;
  }

  /** A log of small segments, to keep the archives small. */
  static WalOptions options(Variant variant) {
    return WalOptions.of(variant).withSegmentBytes(16 << 10);
  }

  /** Copies those files of {@code released/<archive>.zip} whose names begin so to a disk. */
  public static void unpack(String archive, String prefix, Disk disk) throws IOException {
    String resource = "/released/" + archive + ".zip";
    try (InputStream in = LogSample.class.getResourceAsStream(resource);
        ZipInputStream files = new ZipInputStream(in)) {
      for (ZipEntry entry; (entry = files.getNextEntry()) != null; ) {
        if (entry.getName().startsWith(prefix) && !entry.isDirectory()) {
          write(disk, entry.getName().substring(prefix.length()), files.readAllBytes());
        }
      }
    }
  }

  private static void write(Disk disk, String name, byte[] bytes) throws IOException {
    try (Arena arena = Arena.ofConfined();
        LogFile file = disk.create(name, FileMethod.FDATASYNC)) {
      MemorySegment content = arena.allocate(bytes.length);
      content.copyFrom(MemorySegment.ofArray(bytes));
      file.write(content, 0, bytes.length, 0);
      file.sync();
    }
  }

  /** Writes a sample; the arguments are the directory to make it in, and its name. */
  public static void main(String[] arguments) throws Exception {
    String name = arguments[1];
    Path directory = Path.of(arguments[0], name);
    Variant variant =
        Variant.labelled(name.replace("-killed", "")).orElse(Variant.GROUP); // of the store
    if (name.equals("store")) {
      writeStore(directory);
    } else if (name.endsWith("-killed")) {
      writeUntilKilled(directory, variant);
    } else if (name.equals("group")) {
      writeCleanedAndCut(directory);
    } else {
      writeTwice(directory, variant);
    }
  }

  /** Two openings, so two epochs. */
  private static void writeTwice(Path directory, Variant variant) throws Exception {
    for (long last : List.of(90L, 180L)) {
      try (Wal wal = Wal.open(directory, options(variant))) {
        append(wal, last, 1);
      }
    }
  }

  private static void writeCleanedAndCut(Path directory) throws Exception {
    try (Wal wal = Wal.open(directory, options(Variant.GROUP))) {
      append(wal, 170, 1);
      wal.truncateBefore(60);
      wal.truncateAfter(150);
      append(wal, 180, 2);
    }
  }

  private static void append(Wal wal, long lastLsn, int incarnation) throws Exception {
    while (wal.appendedLsn() < lastLsn) {
      long lsn = wal.append(ByteBuffer.wrap(bytes(wal.appendedLsn() + 1, incarnation)));
      if (lsn % 10 == 0) {
        wal.commit(lsn);
      }
    }
  }

  /** Prints acknowledged LSNs until somebody kills this process; many writes are in flight. */
  private static void writeUntilKilled(Path directory, Variant variant) throws Exception {
    Wal wal = Wal.open(directory, options(variant).withGroup(4096, 0, 0));
    while (true) {
      long lsn = wal.append(ByteBuffer.wrap(bytes(wal.appendedLsn() + 1, 1)));
      wal.commit(lsn, (acknowledged, failure) -> System.out.println(acknowledged));
      if (lsn > 64) {
        wal.commit(lsn - 64);
      }
    }
  }

  /** A snapshot of 100 keys, and then changes to some of them in the log. */
  private static void writeStore(Path directory) throws Exception {
    LogOpener opener = LogOpener.of(options(Variant.GROUP));
    try (LogStore store = LogStore.open(new PosixDisk(directory), opener, StoreOptions.MANUAL)) {
      for (int i = 0; i < 100; i++) {
        store.putIfNewer(key(i), value(i, 1), 5);
      }
      store.snapshot();
      for (int i = 0; i < 30; i++) {
        store.put(key(i), value(i, 2));
      }
      store.write(Batch.builder().delete(key(30)).delete(key(31)).build());
    }
  }

  /** One of the store's 100 keys. */
  static Bytes key(int number) {
    return Bytes.utf8(String.format(Locale.ROOT, "key-%02d", number));
  }

  /** Its value: round 1 is in the snapshot, round 2 in the log. */
  static Bytes value(int number, int round) {
    return Bytes.utf8("value " + number + " of round " + round);
  }
}
