package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The process that made a device or a mount, as written on it: so that another can tell what a
 * killed one left from what is in use, and from what is not Ackmark's.
 *
 * @param pidNamespace within which {@code pid} counts: a container's processes aren't seen from
 *     another
 * @param startTicks since the machine started: tells processes apart that had the same number
 */
record MountOwner(long pidNamespace, long pid, long startTicks) {
  private static final Pattern TEXT = Pattern.compile("ackmark-(\\d+)-(\\d+)-(\\d+)");

  static MountOwner self() throws IOException {
    long pid = ProcessHandle.current().pid();
    return new MountOwner(namespace(), pid, startTicks(pid).orElseThrow());
  }

  /** The owner named somewhere in {@code text}; empty if there is none. */
  static Optional<MountOwner> in(String text) {
    Matcher m = TEXT.matcher(text);
    return m.find()
        ? Optional.of(
            new MountOwner(
                Long.parseLong(m.group(1)), Long.parseLong(m.group(2)), Long.parseLong(m.group(3))))
        : Optional.empty();
  }

  /** Letters, digits and hyphens: part of the name of what it makes. */
  String text() {
    return "ackmark-" + pidNamespace + "-" + pid + "-" + startTicks;
  }

  /** Whether it surely ended: never of a process that this one can't see. */
  boolean dead() throws IOException {
    return pidNamespace == namespace() && !startTicks(pid).equals(Optional.of(startTicks));
  }

  private static long namespace() throws IOException {
    String link = Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
    return Long.parseLong(link.replaceAll("\\D", ""));
  }

  /** Field 22 of {@code /proc/PID/stat} (proc(5)); empty for no process, or one that ended. */
  private static Optional<Long> startTicks(long pid) {
    try {
      String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      return fields[0].equals("Z") ? Optional.empty() : Optional.of(Long.parseLong(fields[19]));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
