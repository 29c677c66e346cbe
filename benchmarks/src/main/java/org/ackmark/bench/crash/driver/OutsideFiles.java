package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ackmark.bench.machine.pause.CallGate;
import org.ackmark.bench.machine.pause.PausedCall;
import org.ackmark.bench.machine.pause.SystemCall;

/**
 * Finds the files outside the test directory that changed during a run, and that its check reads.
 * No crash can harm them, so the check passes whatever the program does.
 */
public final class OutsideFiles {
  private static final long PATIENCE_NS = 10_000_000_000L; // most checks open their files early
  private static final int WRITE_ONLY = 1; // O_WRONLY
  private static final int TRUNCATES = 0x200; // O_TRUNC

  private final Path directory;
  private final Instant from;
  private final Instant to;
  private final Set<Path> opened = new HashSet<>(); // guarded by this
  private final Set<Path> found = new TreeSet<>(); // guarded by this

  private OutsideFiles(Path directory, Instant from, Instant to) {
    this.directory = directory;
    this.from = from;
    this.to = to;
  }

  /**
   * Runs the first check after a run that lasted from one time to another. Blocks meanwhile. Finds
   * nothing if calls can't be paused, in which case no program passes anyway.
   */
  public static List<Path> readBy(Driver driver, Path directory, Instant from, Instant to)
      throws IOException {
    if (CallGate.obstacle().isPresent()) {
      return List.of();
    }
    OutsideFiles files = new OutsideFiles(directory.getParent().toRealPath(), from, to);
    CallGate gate = CallGate.OPEN.and(Set.of(SystemCall.OPEN, SystemCall.OPENAT), files::note);
    new DriverCalls(driver.recoveringWithin(PATIENCE_NS), directory)
        .check(driver.protocol().checkCall(directory), gate);
    return files.lasting();
  }

  private synchronized boolean note(PausedCall call) {
    int argument = call.call().pathArguments().getFirst();
    try {
      Path file = call.path(argument);
      // A file that the check has written is its own.
      if (opened.add(file)
          && (call.arguments().get(argument + 1) & (WRITE_ONLY | TRUNCATES)) == 0
          && isData(file)
          && Files.isRegularFile(file)
          && isData(file.toRealPath())) {
        Instant changed = ((FileTime) Files.getAttribute(file, "unix:ctime")).toInstant();
        if (changed.isAfter(from) && changed.isBefore(to)) {
          found.add(file);
        }
      }
    } catch (IOException | InvalidPathException _) {
      // the program can't open it either
    }
    return true;
  }

  private boolean isData(Path file) {
    return !file.startsWith(directory)
        && Stream.of("/proc", "/sys", "/dev/fd", "/dev/stdin").noneMatch(file::startsWith);
  }

  /** Leaves out what the check has cleared away, such as the statistics of a killed JVM. */
  private synchronized List<Path> lasting() {
    return found.stream().filter(Files::exists).toList();
  }
}
