package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ackmark.bench.process.Tool;

/** The Linux namespaces that isolate the processes of a crash test driver. */
enum Isolation {
  /** A PID, an IPC and a network namespace. This needs root. */
  FULL("--pid --ipc --net"),
  /** A PID and an IPC namespace of an unprivileged user. The network is shared with the machine. */
  PROCESSES("--user --map-current-user --keep-caps --pid --ipc"),
  /** No namespaces, because the kernel or a container refuses them. */
  NONE("");

  /**
   * The first process of the namespace; when it ends, the kernel kills all others. It ends with the
   * driver, and when its standard input ends, which means that this JVM has ended.
   *
   * <p>Each namespace would give the driver the same process number, so that it would find itself
   * in a stale lock file. The numbers therefore go on from that of this process on the host, or
   * else some are used up.
   */
  private static final String FIRST_PROCESS =
      """
      trap 'exit 143' TERM
      ip link set lo up 2>/dev/null || ifconfig lo up 2>/dev/null
      read -r host _ </proc/self/stat
      { echo "$host" >/proc/sys/kernel/ns_last_pid; } 2>/dev/null ||
        for _ in $(seq $((host % 199))); do (:); done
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

  /** Returns the strongest isolation that is possible here. Starts a process or two. */
  static Isolation available() {
    return Arrays.stream(values()).filter(Isolation::works).findFirst().orElse(NONE);
  }

  private boolean works() {
    if (this == NONE) {
      return true;
    }
    List<String> command = new ArrayList<>(unshare());
    command.addAll(withoutCapabilities());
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
    words.addAll(withoutCapabilities());
    return words;
  }

  /** Only the first process needs those of the user namespace. */
  private List<String> withoutCapabilities() {
    return this == PROCESSES
        ? List.of("setpriv", "--ambient-caps=-all", "--inh-caps=-all", "--")
        : List.of();
  }

  /** Returns what is missing, in one sentence; empty if nothing is. */
  String missing() {
    return switch (this) {
      case FULL -> "";
      case PROCESSES ->
          "the driver shares the host network; a separate network namespace requires root";
      case NONE ->
          "processes that detach from the driver will not be killed; killing them requires root and"
              + " unshare from util-linux";
    };
  }
}
