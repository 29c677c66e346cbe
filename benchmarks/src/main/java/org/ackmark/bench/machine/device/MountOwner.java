package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.machine.TaskStat;

/**
 * Identifies the Ackmark process that created a loop device, mount or kernel trace. The identifier
 * is embedded in the resource's name. This lets cleanup distinguish a killed process's leftovers
 * from resources that are still in use or belong to other programs.
 *
 * @param pidNamespace the PID namespace of {@code pid}, which is needed because one container
 *     cannot see the processes of another container
 * @param startTicks start time since boot, which distinguishes processes with the same PID
 */
public record MountOwner(long pidNamespace, long pid, long startTicks) {
  private static final Pattern TEXT = Pattern.compile("ackmark-(\\d+)-(\\d+)-(\\d+)");

  public static MountOwner self() throws IOException {
    long pid = ProcessHandle.current().pid();
    return new MountOwner(namespace(), pid, startTicks(pid).orElseThrow());
  }

  /** Returns the owner named somewhere in {@code text}; empty if there is none. */
  public static Optional<MountOwner> in(String text) {
    Matcher m = TEXT.matcher(text);
    return m.find()
        ? Optional.of(
            new MountOwner(
                Long.parseLong(m.group(1)), Long.parseLong(m.group(2)), Long.parseLong(m.group(3))))
        : Optional.empty();
  }

  /** Returns the owner in letters, digits and hyphens, for use in names. */
  public String text() {
    return "ackmark-" + pidNamespace + "-" + pid + "-" + startTicks;
  }

  /** Returns whether the process has certainly ended; false if it is in another namespace. */
  public boolean dead() throws IOException {
    return pidNamespace == namespace() && !startTicks(pid).equals(Optional.of(startTicks));
  }

  private static long namespace() throws IOException {
    String link = Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
    return Long.parseLong(link.replaceAll("\\D", ""));
  }

  /**
   * Returns field 22 of {@code /proc/PID/stat} (proc(5)); empty if the process does not exist or
   * has ended.
   */
  private static Optional<Long> startTicks(long pid) {
    return TaskStat.of(Path.of("/proc/" + pid))
        .filter(stat -> !stat.isIn("Z"))
        .map(stat -> stat.ticks(TaskStat.START_TIME));
  }
}
