package org.ackmark.wal.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;

/** Copies and checks snapshots in the store's format. */
final class SnapshotCopier implements SnapshotCopies {
  private final Disk disk;
  private final SnapshotFiles files;
  private volatile long durablyNamedLsn;
  private SnapshotReader checker; // has checked the beginning of the copy; null if none has

  /** The provider of the service. It is public only for the service loader. */
  public static final class Service implements Provider {
    public Service() {}

    @Override
    public SnapshotCopies in(Disk disk) {
      return new SnapshotCopier(disk);
    }
  }

  private SnapshotCopier(Disk disk) {
    this.disk = disk;
    this.files = new SnapshotFiles(disk);
  }

  @Override
  public boolean holdsStoreRecords(Wal log) throws IOException {
    return Author.of(log) == Author.STORE;
  }

  @Override
  public long newestLsn() throws IOException {
    long lsn = SnapshotFiles.highestLsn(disk);
    if (lsn > durablyNamedLsn) {
      disk.sync();
      durablyNamedLsn = lsn;
    }
    return lsn;
  }

  @Override
  public List<Long> lsns(Wal log) throws IOException {
    List<Long> lsns = new ArrayList<>();
    for (long lsn : files.liveLsnsDescending()) {
      try {
        if (Author.isSnapshot(disk, lsn, () -> Author.of(log))) {
          lsns.add(lsn);
        }
      } catch (NoSuchFileException e) { // a newer one has replaced it
        return lsns(log);
      }
    }
    return lsns;
  }

  @Override
  public Check check(long lsn) {
    SnapshotReader reader = new SnapshotReader(SnapshotName.of(lsn), lsn, _ -> {});
    return () -> {
      try (OpenSnapshot snapshot = files.open(lsn)) {
        return reader.readSome(snapshot.file(), SnapshotFormat.CHUNK_BYTES / 2);
      }
    };
  }

  @Override
  public void evict(long lsn) throws IOException {
    try (OpenSnapshot snapshot = files.open(lsn)) {
      snapshot.file().evict();
    }
  }

  @Override
  public ByteBuffer read(long lsn, long offset, int maxBytes) throws IOException {
    try (Original original = open(lsn)) {
      return original.read(offset, maxBytes);
    }
  }

  @Override
  public Original open(long lsn) throws IOException {
    return new OpenFile(disk.open(SnapshotName.of(lsn), FileMethod.FDATASYNC));
  }

  private record OpenFile(LogFile file) implements Original {
    @Override
    public long sizeBytes() throws IOException {
      return file.sizeBytes();
    }

    @Override
    public ByteBuffer read(long offset, int maxBytes) throws IOException {
      try (Arena arena = Arena.ofConfined()) {
        MemorySegment part = arena.allocate(maxBytes);
        long bytes = file.read(part, 0, maxBytes, offset);
        byte[] copy = part.asSlice(0, bytes).toArray(ValueLayout.JAVA_BYTE);
        return ByteBuffer.wrap(copy).asReadOnlyBuffer();
      }
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  @Override
  public long sizeBytes(long lsn) throws IOException {
    try (LogFile file = disk.open(SnapshotName.of(lsn), FileMethod.FDATASYNC)) {
      return file.sizeBytes();
    }
  }

  @Override
  public void write(long lsn, long offset, ByteBuffer bytes) throws IOException {
    if (checker != null && !checker.isBefore(lsn, offset)) {
      checker = null; // checked bytes are overwritten
    }
    if (offset == 0) {
      discard();
      disk.create(SnapshotName.temporary(lsn), FileMethod.FDATASYNC).close();
    }
    try (Arena arena = Arena.ofConfined();
        LogFile file = disk.open(SnapshotName.temporary(lsn), FileMethod.FDATASYNC)) {
      MemorySegment part = arena.allocate(Math.max(1, bytes.remaining()));
      part.asByteBuffer().put(bytes.duplicate());
      file.write(part, 0, bytes.remaining(), offset);
      long sliceBytes = SnapshotWriter.SLICE_BYTES;
      if ((offset + bytes.remaining()) / sliceBytes > offset / sliceBytes) {
        file.sync();
      }
    }
  }

  @Override
  public void checkWritten(long lsn) throws IOException {
    SnapshotReader reader = takeChecker(lsn);
    try (LogFile file = disk.open(SnapshotName.temporary(lsn), FileMethod.FDATASYNC)) {
      reader.readWritten(file);
    }
    checker = reader;
  }

  /** A reader that has failed is not used again. */
  private SnapshotReader takeChecker(long lsn) {
    SnapshotReader begun = checker;
    checker = null;
    return begun != null && begun.isBefore(lsn, Long.MAX_VALUE)
        ? begun
        : new SnapshotReader(SnapshotName.temporary(lsn), lsn, _ -> {});
  }

  @Override
  public boolean holdsCopy(long lsn) throws IOException {
    return disk.list().contains(SnapshotName.temporary(lsn));
  }

  @Override
  public void discard() throws IOException {
    checker = null;
    files.deleteTemporaries();
  }

  @Override
  public void seal(long lsn) throws IOException {
    try (LogFile file = disk.open(SnapshotName.temporary(lsn), FileMethod.FDATASYNC)) {
      takeChecker(lsn).readRest(file);
      file.sync();
    }
    disk.sync();
  }

  @Override
  public void publish(long lsn) throws IOException {
    if (holdsCopy(lsn)) {
      disk.rename(SnapshotName.temporary(lsn), SnapshotName.of(lsn));
    }
    disk.sync();
    if (files
        .lsnsDescending()
        .contains(lsn)) { // otherwise the copy was lost, and nothing replaces them
      files.deleteOlder(lsn);
    }
  }
}
