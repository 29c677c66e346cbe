package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.bench.trace.pause.PausedCall;
import org.ackmark.bench.trace.pause.SystemCall;
import org.apache.commons.io.function.IOFunction;

/**
 * Finds the files outside the test disk that changed during a run, and on which its check depends.
 * No crash can harm them, so the check says nothing about the program. Single use.
 */
public final class OutsideFiles {
  private static final long PATIENCE_NS = 10_000_000_000L; // most checks open their files early
  private static final int WRITE_ONLY = 1; // O_WRONLY
  private static final int READ_WRITE = 2; // O_RDWR
  private static final int TRUNCATES = 0x200; // O_TRUNC
  private static final Set<SystemCall> OPENS = Set.of(SystemCall.OPEN, SystemCall.OPENAT);
  private static final Set<SystemCall> READS =
      EnumSet.of(
          SystemCall.MMAP,
          EnumSet.range(SystemCall.READ, SystemCall.PREADV).toArray(SystemCall[]::new));
  private static final Set<SystemCall> EXAMINES = EnumSet.range(SystemCall.STAT, SystemCall.STATX);

  /** A recovery reads a stale lock, and fails if it can't. */
  private static final Pattern LOCK = Pattern.compile("(?i)(.*[._-])?(lock|lck|pid)(file)?");

  /** Lends a new copy of the files that the run has left; empty if there is none. */
  public interface Copies {
    <T> Optional<T> lend(IOFunction<Path, T> visit) throws IOException;
  }

  private final Driver driver;
  private final Instant from;
  private final Instant to;
  private final Set<Path> read = new TreeSet<>(); // guarded by this, as is all below
  private final Set<Path> examined = new TreeSet<>();
  private final Set<Path> written = new HashSet<>();

  /** Prepares the first check after a run that lasted from one time to another. */
  public OutsideFiles(Driver driver, Instant from, Instant to) {
    this.driver = driver.recoveringWithin(PATIENCE_NS);
    this.from = from;
    this.to = to;
  }

  /**
   * Runs the check, and again without the files that it has read, if any. Blocks meanwhile. Finds
   * nothing if calls can't be paused, in which case no program passes anyway.
   */
  public List<Path> neededBy(Copies copies) throws IOException {
    if (CallGate.obstacle().isPresent()) {
      return List.of();
    }
    Optional<Answer> usual =
        copies.lend(directory -> check(directory, call -> note(call, directory)));
    List<Path> files = lasting();
    if (files.isEmpty()) {
      return files;
    }
    CallGate.Handler refusing =
        call ->
            target(call).filter(file -> files.contains(file) && !mayWrite(call, file)).isEmpty();
    return usual.equals(copies.lend(directory -> check(directory, refusing))) ? List.of() : files;
  }

  private record Answer(int exitCode, Set<String> lines) {}

  private Answer check(Path directory, CallGate.Handler handler) throws IOException {
    CallGate gate = CallGate.OPEN.and(OPENS, handler).and(READS, handler).and(EXAMINES, handler);
    DriverCallResult check =
        new DriverCalls(driver, directory).check(driver.protocol().checkCall(directory), gate);
    return new Answer(check.exitCode(), Set.copyOf(check.lines()));
  }

  /** Returns the regular file of a call, without symbolic links. */
  private static Optional<Path> target(PausedCall call) {
    try {
      Optional<Path> descriptor = call.descriptor();
      Path file = descriptor.isPresent() ? descriptor.get() : call.path(pathArgument(call));
      // By these names this process would find its own descriptors.
      boolean own = Stream.of("/proc/self", "/dev/fd", "/dev/stdin").anyMatch(file::startsWith);
      return own ? Optional.empty() : Optional.of(file.toRealPath()).filter(Files::isRegularFile);
    } catch (IOException | InvalidPathException _) {
      return Optional.empty(); // the program can't read it either
    }
  }

  private static int pathArgument(PausedCall call) {
    return call.call().pathArguments().getFirst();
  }

  private synchronized boolean note(PausedCall call, Path directory) {
    target(call)
        .filter(file -> isChangedOutside(file, directory))
        .ifPresent(file -> add(file, call));
    return true;
  }

  /** A log is at most examined, and then opened for writing. */
  private void add(Path file, PausedCall call) {
    if (opensForWriting(call)) {
      written.add(file);
    } else {
      (EXAMINES.contains(call.call()) ? examined : read).add(file);
    }
  }

  private static boolean opensForWriting(PausedCall call) {
    return OPENS.contains(call.call())
        && (call.arguments().get(pathArgument(call) + 1) & (WRITE_ONLY | READ_WRITE | TRUNCATES))
            != 0;
  }

  /** Returns whether a check needs the call only to write the file, as it would its log. */
  private synchronized boolean mayWrite(PausedCall call, Path file) {
    return opensForWriting(call) || (EXAMINES.contains(call.call()) && written.contains(file));
  }

  /** A file that the check has changed is its own from then on. */
  private boolean isChangedOutside(Path file, Path directory) {
    try {
      Instant changed = ((FileTime) Files.getAttribute(file, "unix:ctime")).toInstant();
      return changed.isAfter(from)
          && changed.isBefore(to)
          && !file.startsWith(directory.getParent().toRealPath())
          && Stream.of("/proc", "/sys").noneMatch(file::startsWith)
          && !LOCK.matcher(file.getFileName().toString()).matches();
    } catch (IOException _) {
      return false; // it has been removed since
    }
  }

  /** Leaves out what the check has cleared away, such as the statistics of a killed JVM. */
  private synchronized List<Path> lasting() {
    return Stream.concat(read.stream(), examined.stream().filter(it -> !written.contains(it)))
        .distinct()
        .filter(Files::exists)
        .toList();
  }
}
