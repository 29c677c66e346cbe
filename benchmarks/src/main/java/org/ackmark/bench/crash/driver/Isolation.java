package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ackmark.bench.process.Tool;

/** How the processes of a driver are kept together, and apart from others. */
public enum Isolation {
  /** In a PID, an IPC and a network namespace, which needs root. */
  FULL("--pid --ipc --net"),
  /** In a PID and an IPC namespace of a user without rights. The network is the machine's. */
  PROCESSES("--user --map-current-user --pid --ipc"),
  /** Not at all, where the kernel or a container refuses namespaces. */
  NONE("");

  /**
   * The first process of the namespace; when it ends, the kernel kills all others. It ends with the
   * driver, and when its standard input ends, which means that this JVM has ended.
   */
  private static final String FIRST_PROCESS =
      """
      trap 'exit 143' TERM
      ip link set lo up 2>/dev/null || ifconfig lo up 2>/dev/null
      exec 3<&0
      (read -r _ <&3; kill $$) >/dev/null 2>&1 &
      "$@" </dev/null 3<&- &
      wait $!
      """;

  private static final Duration TRIAL_TIMEOUT = Duration.ofMinutes(1);

  private final String options; // of unshare(1)

  Isolation(String options) {
    this.options = options;
  }

  /** Returns the best way that is possible here. Starts a process or two. */
  static Isolation available() {
    return Arrays.stream(values()).filter(Isolation::works).findFirst().orElse(NONE);
  }

  private boolean works() {
    if (this == NONE) {
      return true;
    }
    List<String> command = new ArrayList<>(unshare());
    command.add("true");
    try {
      Tool.of(command, TRIAL_TIMEOUT).runAsIo();
      return true;
    } catch (IOException e) {
      return false; // unshare is missing, is refused or hangs
    }
  }

  private List<String> unshare() {
    List<String> words = new ArrayList<>(List.of("unshare", "--fork", "--kill-child"));
    words.addAll(List.of(options.split(" ")));
    words.add("--");
    return words;
  }

  List<String> prefix() {
    if (this == NONE) {
      return List.of();
    }
    List<String> words = unshare();
    words.addAll(List.of("sh", "-c", FIRST_PROCESS, "first"));
    return words;
  }

  /** Returns what is missing, in one sentence; empty if nothing is. */
  public String missing() {
    return switch (this) {
      case FULL -> "";
      case PROCESSES -> "the driver uses the machine's network; one of its own needs root";
      case NONE ->
          "a process that detaches itself from the driver is not killed; this needs root, and"
              + " unshare from util-linux";
    };
  }
}
