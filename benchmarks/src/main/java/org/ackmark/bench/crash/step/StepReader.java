package org.ackmark.bench.crash.step;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.ackmark.bench.trace.pause.PausedCall;
import org.ackmark.bench.trace.pause.SystemCall;

/**
 * Decides whether a paused call is a {@link Step}. It never looks a name up on the test disk,
 * because this JVM may be emulating that disk.
 *
 * @param directory the test directory, without symbolic links
 */
record StepReader(String directory) {
  private static final int CREATES_OR_TRUNCATES = 0x40 | 0x200; // O_CREAT, O_TRUNC
  private static final int WRITES = 1 | 2; // O_WRONLY, O_RDWR
  private static final int PROT_WRITE = 2;
  private static final int MAP_SHARED = 1;
  private static final Set<Integer> CLONES = Set.of(0x40049409, 0x4020940d); // FICLONE(RANGE)
  private static final int IOVEC_BYTES = 16;
  private static final int IOV_MAX = 1024;

  /**
   * Returns the step; empty if the call can't change anything in the directory.
   *
   * @param withRing whether writes may be unseen, so that an open for writing stands for them
   */
  Optional<Step> read(PausedCall paused, boolean withRing) {
    if (!mayChange(paused, CREATES_OR_TRUNCATES | (withRing ? WRITES : 0))) {
      return Optional.empty();
    }
    try {
      Optional<Path> descriptor = paused.descriptor();
      return descriptor.isPresent() ? ofDescriptor(paused, descriptor.get()) : ofPaths(paused);
    } catch (NoSuchFileException e) {
      return Optional.empty(); // the descriptor is invalid, or the thread was killed
    } catch (IOException | InvalidPathException e) { // a needless step does no harm
      return Optional.of(new Step(paused.call(), "", false, 0, 0));
    }
  }

  private static boolean mayChange(PausedCall paused, int openFlags) {
    List<Long> arguments = paused.arguments();
    return switch (paused.call()) {
      case OPEN -> (arguments.get(1) & openFlags) != 0;
      case OPENAT -> (arguments.get(2) & openFlags) != 0;
      case OPENAT2 -> {
        ByteBuffer how = paused.memory(2, Long.BYTES);
        yield how.limit() < Long.BYTES || (how.getLong() & openFlags) != 0;
      }
      case MMAP -> (arguments.get(2) & PROT_WRITE) != 0 && (arguments.get(3) & MAP_SHARED) != 0;
      case IOCTL -> CLONES.contains(arguments.get(1).intValue());
      case CHDIR -> false;
      default -> true;
    };
  }

  private Optional<Step> ofDescriptor(PausedCall paused, Path link) throws IOException {
    String path = Files.readSymbolicLink(link).toString();
    if (!isInside(path)) {
      return Optional.empty();
    }
    long inode = (Long) Files.getAttribute(link, "unix:ino");
    return Optional.of(new Step(paused.call(), path, true, inode, lengthBytes(paused)));
  }

  /** Keeps paths outside the directory, because a symbolic link may lead into it. */
  private Optional<Step> ofPaths(PausedCall paused) throws IOException {
    String path = "";
    boolean inside = paused.call() == SystemCall.FOREIGN;
    for (int argument : paused.call().pathArguments()) {
      path = paused.path(argument).toString();
      inside |= isInside(path);
    }
    return path.equals("/dev/null")
        ? Optional.empty()
        : Optional.of(new Step(paused.call(), path, inside, 0, 0));
  }

  private boolean isInside(String path) {
    return (path + "/").startsWith(directory + "/");
  }

  private static long lengthBytes(PausedCall paused) {
    List<Long> arguments = paused.arguments();
    return switch (paused.call()) {
      case WRITE, PWRITE64 -> arguments.get(2);
      case SENDFILE -> arguments.get(3);
      case SPLICE, COPY_FILE_RANGE -> arguments.get(4);
      case WRITEV, PWRITEV, PWRITEV2 -> {
        ByteBuffer parts = paused.memory(1, Math.clamp(arguments.get(2), 0, IOV_MAX) * IOVEC_BYTES);
        yield IntStream.range(0, parts.limit() / IOVEC_BYTES)
            .mapToLong(i -> parts.getLong(i * IOVEC_BYTES + Long.BYTES))
            .sum();
      }
      default -> 0;
    };
  }
}
