package org.ackmark.wal.io;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A {@link Disk} that delegates every call to another disk. Subclasses observe operations or inject
 * failures. Thread-safe if the delegate is.
 */
public class ForwardingDisk implements Disk {
  private final Disk below;

  /** Creates a disk that passes calls to {@code below}. */
  protected ForwardingDisk(Disk below) {
    this.below = below;
  }

  /**
   * Wraps a file that the underlying disk opened or created. Returns the file itself unless
   * overridden.
   *
   * @throws IOException when the caller must not get the file; {@code file} is then closed
   */
  protected LogFile wrap(LogFile file, String name, FileMethod method) throws IOException {
    return file;
  }

  @Override
  public List<String> list() throws IOException {
    return below.list();
  }

  @Override
  public LogFile create(String name, FileMethod method) throws IOException {
    return wrapped(below.create(name, method), name, method);
  }

  @Override
  public LogFile open(String name, FileMethod method) throws IOException {
    return wrapped(below.open(name, method), name, method);
  }

  private LogFile wrapped(LogFile file, String name, FileMethod method) throws IOException {
    try {
      return wrap(file, name, method);
    } catch (IOException | RuntimeException | Error e) {
      try (file) {
        throw e;
      }
    }
  }

  @Override
  public void rename(String from, String to) throws IOException {
    below.rename(from, to);
  }

  @Override
  public void delete(String name) throws IOException {
    below.delete(name);
  }

  @Override
  public void sync() throws IOException {
    below.sync();
  }

  @Override
  public Closeable lock() throws IOException {
    return below.lock();
  }

  @Override
  public Closeable lockShared() throws IOException {
    return below.lockShared();
  }

  @Override
  public Optional<Path> path() {
    return below.path();
  }

  @Override
  public int blockBytes() {
    return below.blockBytes();
  }

  @Override
  public boolean copiesOnWrite() {
    return below.copiesOnWrite();
  }

  @Override
  public String toString() {
    return below.toString();
  }
}
