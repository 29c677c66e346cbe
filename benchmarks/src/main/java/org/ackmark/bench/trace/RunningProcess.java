package org.ackmark.bench.trace;

import static org.ackmark.bench.machine.KernelFiles.link;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.TaskStat;

/**
 * Reads a process's threads, open files and memory mappings from {@code /proc} (proc(5)). The
 * process keeps running, so entries that disappear during a read are omitted. Paths are given as
 * the process itself sees them.
 *
 * @param jail the directory to which {@code chroot} has confined the process, or {@code /} if the
 *     process is not confined
 */
record RunningProcess(Path proc, int pid, Path jail) {
  private static final String DELETED = " (deleted)";
  private static final Path ROOT = Path.of("/");
  private static final Pattern STATE = Pattern.compile("pos:\\s+(-?\\d+)\\s+flags:\\s+([0-7]+)");
  private static final Pattern SHARED_MAPPING =
      Pattern.compile("(\\p{XDigit}+)-(\\p{XDigit}+) .(.).s (\\p{XDigit}+) \\S+ \\d+ +(.*)");

  /** Shared memory, which the kernel shows as deleted files. */
  private static final Pattern MEMORY = Pattern.compile("/(dev/zero|SYSV|\\[|anon_).*");

  /** A path of an open file, which is no longer in its directory if it is deleted. */
  record Target(Path path, boolean deleted) {
    boolean isMemfd() {
      return deleted && path.toString().startsWith("/memfd:");
    }
  }

  /** An open file, with the flags of open(2). */
  record Descriptor(int number, Target target, int flags, long position) {}

  /** A shared mapping of a file. */
  record Mapping(long start, long lengthBytes, Target target, long offset, boolean writable) {}

  /** The files of a process, and its number of queues of io_uring and Linux AIO. */
  record Holdings(
      Optional<Target> directory,
      List<Descriptor> descriptors,
      List<Mapping> mappings,
      int asyncQueues) {}

  static RunningProcess of(Path proc, int pid) {
    return new RunningProcess(proc, pid, link(proc.resolve(pid + "/root")).orElse(ROOT));
  }

  /** Returns another process with the same view of the files. */
  RunningProcess beside(int otherPid) {
    return new RunningProcess(proc, otherPid, jail);
  }

  /** Returns its threads that have not ended. */
  List<Integer> threads() {
    return KernelFiles.names(proc.resolve(pid + "/task")).stream()
        .map(Integer::valueOf)
        .filter(this::isAlive)
        .toList();
  }

  private boolean isAlive(int thread) {
    return TaskStat.of(folder(thread)).filter(stat -> !stat.isIn("ZX")).isPresent();
  }

  private Path folder(int thread) {
    return proc.resolve(pid + "/task/" + thread);
  }

  Path descriptorLink(int thread, long descriptor) {
    return proc.resolve(thread + "/fd/" + descriptor);
  }

  /** Returns the path of a descriptor of any thread; empty if it is closed or has none. */
  Optional<Path> opened(int thread, long descriptor) {
    return link(descriptorLink(thread, descriptor))
        .flatMap(this::target)
        .filter(target -> !target.isMemfd())
        .map(Target::path);
  }

  /** Returns how many names the file of a descriptor has; empty unless its own name is deleted. */
  OptionalInt linksIfDeleted(int thread, long descriptor) {
    Path file = descriptorLink(thread, descriptor);
    try {
      return link(file).filter(to -> to.toString().endsWith(DELETED)).isPresent()
          ? OptionalInt.of((int) Files.getAttribute(file, "unix:nlink"))
          : OptionalInt.empty();
    } catch (IOException e) {
      return OptionalInt.empty(); // it is closed by now
    }
  }

  /** Returns whether a descriptor of any thread has this path and no lease (fcntl(2)). */
  boolean isOpenWithoutLease(int thread, int descriptor, String path) {
    return opened(thread, descriptor).filter(to -> to.toString().equals(path)).isPresent()
        && KernelFiles.text(proc.resolve(thread + "/fdinfo/" + descriptor))
            .filter(info -> !info.contains("LEASE") && !info.contains("DELEG"))
            .isPresent();
  }

  /** Reads the files of one of its threads, which are usually those of all. */
  Holdings holdings(int thread) {
    Path folder = folder(thread);
    int queues = 0;
    List<Descriptor> descriptors = new ArrayList<>();
    for (String number : KernelFiles.names(folder.resolve("fd"))) {
      Optional<Path> link = link(folder.resolve("fd").resolve(number));
      queues += link.filter(to -> to.toString().endsWith(":[io_uring]")).isPresent() ? 1 : 0;
      link.flatMap(this::target)
          .flatMap(target -> descriptor(folder, number, target))
          .ifPresent(descriptors::add);
    }
    List<Mapping> mappings = new ArrayList<>();
    for (String line : KernelFiles.lines(folder.resolve("maps"))) {
      queues += line.endsWith("/[aio]" + DELETED) ? 1 : 0;
      mapping(line).ifPresent(mappings::add);
    }
    return new Holdings(
        link(folder.resolve("cwd")).flatMap(this::target), descriptors, mappings, queues);
  }

  private static Optional<Descriptor> descriptor(Path folder, String number, Target target) {
    return KernelFiles.text(folder.resolve("fdinfo").resolve(number))
        .map(STATE::matcher)
        .filter(Matcher::lookingAt)
        .map(m ->
            new Descriptor(
                Integer.parseInt(number),
                target,
                (int) Long.parseLong(m.group(2), 8),
                Long.parseLong(m.group(1))));
  }

  private Optional<Mapping> mapping(String line) {
    Matcher m = SHARED_MAPPING.matcher(line);
    if (!m.matches()) {
      return Optional.empty();
    }
    long start = Long.parseUnsignedLong(m.group(1), 16);
    long length = Long.parseUnsignedLong(m.group(2), 16) - start;
    long offset = Long.parseUnsignedLong(m.group(4), 16);
    return target(m.group(5))
        .map(target -> new Mapping(start, length, target, offset, m.group(3).equals("w")));
  }

  private Optional<Target> target(Path link) {
    return target(link.toString());
  }

  /** Returns empty for sockets, pipes and shared memory. */
  private Optional<Target> target(String text) {
    boolean deleted = text.endsWith(DELETED);
    if (!text.startsWith("/") || (deleted && MEMORY.matcher(text).matches())) {
      return Optional.empty();
    }
    try {
      Path path = Path.of(deleted ? text.substring(0, text.length() - DELETED.length()) : text);
      return Optional.of(
          new Target(path.startsWith(jail) ? ROOT.resolve(jail.relativize(path)) : path, deleted));
    } catch (InvalidPathException e) {
      return Optional.empty(); // its bytes are not in the encoding of this process
    }
  }

  /** Returns how this process reaches its root directory, if possible also after it has ended. */
  Path root() {
    boolean sameMounts =
        link(proc.resolve(pid + "/ns/mnt")).equals(link(proc.resolve("self/ns/mnt")));
    return sameMounts ? jail : proc.resolve(pid + "/root");
  }

  /**
   * Returns what gives a thread's paths their meaning: its mounts and its root. Empty if it has
   * ended.
   */
  Optional<List<Path>> view(int thread) {
    return link(proc.resolve(thread + "/ns/mnt"))
        .flatMap(mounts -> link(proc.resolve(thread + "/root")).map(top -> List.of(mounts, top)));
  }

  /** Returns its mount table, if possible one that is there after it has ended. */
  Path mountinfo() {
    return proc.resolve((root().equals(jail) ? "self" : pid) + "/mountinfo");
  }
}
