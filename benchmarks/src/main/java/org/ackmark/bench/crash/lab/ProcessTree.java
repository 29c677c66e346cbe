package org.ackmark.bench.crash.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.TaskStat;

/**
 * Reads what a process and its descendants are doing (proc_pid_stat(5), proc_pid_io(5)). A process
 * that can't be read counts as idle.
 *
 * @param processes their directories in {@code /proc}
 */
public record ProcessTree(List<Path> processes) {
  private static final int TIMES = 4; // user and system, of the process and of its ended children

  public static ProcessTree of(ProcessHandle root) {
    return new ProcessTree(
        Stream.concat(Stream.of(root), root.descendants())
            .map(process -> Path.of("/proc/" + process.pid()))
            .toList());
  }

  long cpuNs() {
    return processes.stream()
        .flatMap(process -> TaskStat.of(process).stream())
        .flatMap(stat -> stat.fields().stream().skip(TaskStat.USER_TIME).limit(TIMES))
        .mapToLong(ticks -> Long.parseLong(ticks) * TaskStat.TICK_NS)
        .sum();
  }

  /** Returns whether a thread is running, is waiting for a CPU, or was stopped by a signal. */
  boolean wantsCpu() {
    return entries("task").flatMap(task -> TaskStat.of(task).stream()).anyMatch(s -> s.isIn("RT"));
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
    Path info = descriptor.getParent().resolveSibling("fdinfo").resolve(descriptor.getFileName());
    return KernelFiles.link(descriptor).filter(file -> file.startsWith(directory)).stream()
        .flatMap(file -> KernelFiles.lines(info).stream().limit(1).map(at -> file + " " + at));
  }

  private Stream<Path> entries(String name) {
    return processes.stream().flatMap(process -> KernelFiles.entries(process.resolve(name)));
  }
}
