package org.ackmark.powerloss;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.sim.SimDisk;

/** An open file or directory. Behaves as the JDK's channels do on Linux, also when interrupted. */
final class DiskChannel extends FileChannel {
  private static final int CHUNK_BYTES = 1 << 16;

  private final PowerLossFileSystem fileSystem;
  private final LogFile file;
  private final long id;
  private final Set<OpenOption> options;
  private long position; // guarded by the file system's lock

  private DiskChannel(
      PowerLossFileSystem fileSystem, LogFile file, long id, Set<OpenOption> options) {
    this.fileSystem = fileSystem;
    this.file = file;
    this.id = id;
    this.options = options;
  }

  static DiskChannel open(DiskPath path, Set<? extends OpenOption> given) throws IOException {
    Set<OpenOption> options = checked(given);
    return path.getFileSystem().call(disk -> open(disk, path, options));
  }

  private static Set<OpenOption> checked(Set<? extends OpenOption> given) {
    for (OpenOption option : given) {
      if (!(option instanceof StandardOpenOption) && option != LinkOption.NOFOLLOW_LINKS) {
        throw new UnsupportedOperationException("option=" + option + " is not supported here");
      }
    }
    Set<OpenOption> options = new HashSet<>(given);
    if (options.contains(APPEND)) {
      if (options.contains(READ) || options.contains(TRUNCATE_EXISTING)) {
        throw new IllegalArgumentException(
            "options=" + given + ": APPEND excludes READ and TRUNCATE_EXISTING");
      }
      options.add(WRITE);
    } else if (!options.contains(WRITE)) {
      options.add(READ);
    }
    return options;
  }

  private static DiskChannel open(SimDisk disk, DiskPath path, Set<OpenOption> options)
      throws IOException {
    PowerLossFileSystem fileSystem = path.getFileSystem();
    String name = path.onDisk();
    Optional<SimDisk.Entry> old = fileSystem.find(path);
    boolean isDirectory = old.isPresent() && old.get().isDirectory();
    boolean writes = options.contains(WRITE);
    boolean creates =
        writes && (options.contains(CREATE_NEW) || options.contains(CREATE) && old.isEmpty());
    if (isDirectory && writes && !creates) {
      throw new FileSystemException(path.toString(), null, "Is a directory");
    }
    LogFile file =
        creates ? disk.create(name, FileMethod.FSYNC) : disk.open(name, FileMethod.FSYNC);
    DiskChannel channel = new DiskChannel(fileSystem, file, disk.entry(name).id(), options);
    if (creates) {
      fileSystem.touch(channel.id);
      fileSystem.touchDirectoryOf(path);
    }
    if (writes && options.contains(TRUNCATE_EXISTING) && file.sizeBytes() > 0) {
      file.resize(0);
    }
    if (options.contains(DELETE_ON_CLOSE)
        && !isDirectory) { // as on Linux: no name leads to it any more
      disk.delete(name);
    }
    return channel;
  }

  /** Lets a blocked thread be interrupted, which closes the channel. */
  private <T> T call(PowerLossFileSystem.Call<T> call) throws IOException {
    checkOpen();
    boolean completed = false;
    try {
      begin();
      T result = fileSystem.call(call);
      completed = true;
      return result;
    } finally {
      end(completed);
    }
  }

  private void checkOpen() throws ClosedChannelException {
    if (!isOpen()) {
      throw new ClosedChannelException();
    }
  }

  private void checkReadable() throws ClosedChannelException {
    checkOpen();
    if (!options.contains(READ)) {
      throw new NonReadableChannelException();
    }
  }

  private void checkWritable() throws ClosedChannelException {
    checkOpen();
    if (!options.contains(WRITE)) {
      throw new NonWritableChannelException();
    }
  }

  private static void checkNotNegative(String what, long value) {
    if (value < 0) {
      throw new IllegalArgumentException(what + "=" + value + " is negative");
    }
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    checkReadable();
    return call(disk -> readOn(target));
  }

  private int readOn(ByteBuffer target) throws IOException {
    int n = readAt(target, position);
    position += Math.max(0, n);
    return n;
  }

  @Override
  public int read(ByteBuffer target, long from) throws IOException {
    checkNotNegative("position", from);
    checkReadable();
    return call(disk -> readAt(target, from));
  }

  private int readAt(ByteBuffer target, long from) throws IOException {
    if (target.isReadOnly()) {
      throw new IllegalArgumentException("target is read-only");
    }
    if (!target.hasRemaining()) {
      return 0;
    }
    try (Arena arena = Arena.ofConfined()) {
      long wanted = Math.clamp(file.sizeBytes() - from, 1, target.remaining());
      MemorySegment memory = arena.allocate(wanted);
      int n = (int) file.read(memory, 0, wanted, from);
      target.put(memory.asSlice(0, n).asByteBuffer());
      return n == 0 ? -1 : n;
    }
  }

  @Override
  public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, targets.length);
    checkReadable();
    return call(disk -> {
      long done = 0;
      for (int i = offset; i < offset + length; i++) {
        int n = readOn(targets[i]);
        if (n < 0) {
          return done == 0 ? -1 : done;
        }
        done += n;
      }
      return done;
    });
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    checkWritable();
    return call(disk -> writeOn(source));
  }

  private int writeOn(ByteBuffer source) throws IOException {
    position = options.contains(APPEND) ? file.sizeBytes() : position;
    int n = writeAt(source, position);
    position += n;
    return n;
  }

  @Override
  public int write(ByteBuffer source, long to) throws IOException {
    checkNotNegative("position", to);
    checkWritable();
    return call(disk -> writeAt(source, options.contains(APPEND) ? file.sizeBytes() : to));
  }

  private int writeAt(ByteBuffer source, long to) throws IOException {
    int n = source.remaining();
    if (n > 0) {
      try (Arena arena = Arena.ofConfined()) {
        MemorySegment memory = arena.allocate(n);
        memory.asByteBuffer().put(source.duplicate());
        file.write(memory, 0, n, to);
      }
      source.position(source.limit());
      fileSystem.touch(id);
      if (options.contains(SYNC) || options.contains(DSYNC)) {
        file.sync(); // an operation of its own, so that the power can fail before it
      }
    }
    return n;
  }

  @Override
  public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, sources.length);
    checkWritable();
    return call(disk -> {
      long done = 0;
      for (int i = offset; i < offset + length; i++) {
        done += writeOn(sources[i]);
      }
      return done;
    });
  }

  @Override
  public long position() throws IOException {
    return call(disk -> options.contains(APPEND) ? file.sizeBytes() : position);
  }

  @Override
  public FileChannel position(long newPosition) throws IOException {
    checkOpen();
    checkNotNegative("position", newPosition);
    return call(disk -> {
      position = newPosition;
      return this;
    });
  }

  @Override
  public long size() throws IOException {
    return call(disk -> file.sizeBytes());
  }

  @Override
  public FileChannel truncate(long size) throws IOException {
    checkOpen();
    checkNotNegative("size", size);
    checkWritable();
    return call(disk -> {
      if (size < file.sizeBytes()) {
        file.resize(size);
        fileSystem.touch(id);
      }
      position = Math.min(position, size);
      return this;
    });
  }

  @Override
  public void force(boolean metaData) throws IOException {
    call(disk -> {
      file.sync();
      return disk;
    });
  }

  @Override
  public long transferTo(long from, long count, WritableByteChannel target) throws IOException {
    checkOpen();
    if (!target.isOpen()) {
      throw new ClosedChannelException();
    }
    checkReadable();
    if (target instanceof DiskChannel file) {
      file.checkWritable();
    }
    checkNotNegative("position", from);
    checkNotNegative("count", count);
    long done = 0;
    ByteBuffer chunk = chunk(count);
    while (read(chunk, from + done) > 0) {
      done += target.write(chunk.flip());
      if (chunk.hasRemaining()) {
        return done;
      }
      chunk = chunk(count - done);
    }
    return done;
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long to, long count) throws IOException {
    checkWritable();
    if (!source.isOpen()) {
      throw new ClosedChannelException();
    }
    checkNotNegative("position", to);
    checkNotNegative("count", count);
    long done = 0;
    ByteBuffer chunk = chunk(count);
    while (source.read(chunk) > 0) {
      done += write(chunk.flip(), to + done);
      chunk = chunk(count - done);
    }
    return done;
  }

  private static ByteBuffer chunk(long count) {
    return ByteBuffer.allocate((int) Math.min(count, CHUNK_BYTES));
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long from, long size) {
    throw noMapping();
  }

  @Override
  public MemorySegment map(MapMode mode, long from, long size, Arena arena) {
    throw noMapping();
  }

  private static UnsupportedOperationException noMapping() {
    return new UnsupportedOperationException(
        "a file that can lose power can't be mapped, because stores into memory leave no trace: let"
            + " the code under test read and write through the channel");
  }

  @Override
  public FileLock lock(long from, long size, boolean shared) throws IOException {
    return tryLock(
        from, size, shared); // whoever could hold it is in this process, and so gets an exception
  }

  @Override
  public FileLock tryLock(long from, long size, boolean shared) throws IOException {
    checkOpen();
    if (shared) {
      checkReadable();
    } else {
      checkWritable();
    }
    return call(disk -> fileSystem.locks().add(this, id, from, size, shared));
  }

  @Override
  protected void implCloseChannel() throws IOException {
    fileSystem.locks().releaseAll(this);
    file.close();
  }
}
