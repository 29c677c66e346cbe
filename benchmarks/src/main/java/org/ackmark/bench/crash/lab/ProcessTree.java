package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.machine.KernelFiles;

/**
 * Reads what a process and its descendants are doing (proc_pid_stat(5), proc_pid_io(5)). A process
 * that can't be read counts as idle.
 *
 * @param processes their directories in {@code /proc}
 */
public record ProcessTree(List<Path> processes) {
  private static final long TICK_NS = 10_000_000; // USER_HZ is 100
  private static final int FIELDS_BEFORE_TIMES = 11;
  private static final int TIMES = 4; // user and system, of the process and of its ended children

  public static ProcessTree of(ProcessHandle root) {
    return new ProcessTree(
        Stream.concat(Stream.of(root), root.descendants())
            .map(process -> Path.of("/proc/" + process.pid()))
            .toList());
  }

  long cpuNs() {
    return TICK_NS
        * processes.stream()
            .flatMap(process -> fields(process).skip(FIELDS_BEFORE_TIMES).limit(TIMES))
            .mapToLong(Long::parseLong)
            .sum();
  }

  /** Returns whether a thread is running, is waiting for a CPU, or was stopped by a signal. */
  boolean wantsCpu() {
    return entries("task")
        .flatMap(thread -> fields(thread).limit(1))
        .anyMatch(state -> state.equals("R") || state.equals("T"));
  }

  /** Returns the bytes read from and written to storage. Rereading a cached file adds none. */
  public long storageBytes() {
    return processes.stream()
        .flatMap(process -> KernelFiles.lines(process.resolve("io")).stream())
        .filter(line -> line.matches("(read|write)_bytes: [0-9]+"))
        .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
        .sum();
  }

  /** Returns the name and offset of each open file below a directory, given by its real path. */
  public List<String> offsetsIn(Path directory) {
    return entries("fd").flatMap(descriptor -> offset(descriptor, directory)).toList();
  }

  private static Stream<String> offset(Path descriptor, Path directory) {
    try {
      Path file = Files.readSymbolicLink(descriptor);
      Path info = descriptor.getParent().resolveSibling("fdinfo").resolve(descriptor.getFileName());
      return file.startsWith(directory)
          ? KernelFiles.lines(info).stream().limit(1).map(offset -> file + " " + offset)
          : Stream.empty();
    } catch (IOException e) {
      return Stream.empty(); // closed meanwhile
    }
  }

  private Stream<Path> entries(String name) {
    return processes.stream().map(process -> process.resolve(name)).flatMap(ProcessTree::list);
  }

  private static Stream<Path> list(Path directory) {
    String[] names = directory.toFile().list(); // Files.list throws if the process ends meanwhile
    return names == null ? Stream.empty() : Stream.of(names).map(directory::resolve);
  }

  /** Returns the fields after the program's name, which may contain spaces. */
  private static Stream<String> fields(Path task) {
    return KernelFiles.text(task.resolve("stat")).stream()
        .flatMap(text -> Stream.of(text.substring(text.lastIndexOf(')') + 2).split(" ", -1)));
  }
}
