package org.ackmark.bench.crash.driver;

/**
 * The {@code --prepare}, {@code --check} and {@code --cut-after} settings for crash-testing a shell
 * command. Stored as JSON in saved crash states. Immutable.
 *
 * @param prepare the command that creates the initial files; empty if there is no such command
 * @param check the command that validates the files after a crash, and exits with code 0 if they
 *     are valid
 * @param cutAfterNs the time after which the crash is triggered, even if the tested command is
 *     still running
 * @param cutChosen whether the user chose that time, and so accepts that the command may not end;
 *     if absent, whether it differs from the default
 */
public record Commands(String prepare, String check, long cutAfterNs, Boolean cutChosen) {
  /** The default time until a running command is crashed; long enough for most servers to start. */
  public static final long CUT_AFTER_NS = 5_000_000_000L;

  public Commands {
    cutChosen = cutChosen == null ? cutAfterNs != CUT_AFTER_NS : cutChosen;
  }

  /** Returns how long to wait to learn whether the command ends, even on a slow machine. */
  long endsWithinNs() {
    return cutChosen ? cutAfterNs : 6 * cutAfterNs;
  }

  public Commands withCheck(String other) {
    return new Commands(prepare, other, cutAfterNs, cutChosen);
  }
}
