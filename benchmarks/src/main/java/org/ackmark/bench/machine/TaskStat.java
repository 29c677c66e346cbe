package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file {@code stat} of a process or thread; see proc(5).
 *
 * @param fields those after the name, which may itself hold spaces and brackets
 */
public record TaskStat(List<String> fields) {
  public static final long TICK_NS = 10_000_000; // USER_HZ is 100

  /** The first of four times: user and system, of the task and of its ended children. */
  public static final int USER_TIME = 11;

  public static final int START_TIME = 19;

  private static final int MINOR_FAULTS = 7;
  private static final int MAJOR_FAULTS = 9;

  /** Reads the file in a task's directory; empty if the task is gone. */
  public static Optional<TaskStat> of(Path task) {
    return KernelFiles.text(task.resolve("stat"))
        .map(text -> text.substring(text.lastIndexOf(')') + 2))
        .map(rest -> new TaskStat(List.of(rest.split(" ", -1))));
  }

  /** Returns whether its state is one of these letters. */
  public boolean isIn(String states) {
    return states.contains(fields.getFirst());
  }

  public long ticks(int field) {
    return Long.parseLong(fields.get(field));
  }

  public long pageFaults() {
    return Long.parseLong(fields.get(MINOR_FAULTS)) + Long.parseLong(fields.get(MAJOR_FAULTS));
  }
}
