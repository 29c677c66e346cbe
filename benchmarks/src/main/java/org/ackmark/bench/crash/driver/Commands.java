package org.ackmark.bench.crash.driver;

/**
 * The {@code --prepare}, {@code --check} and {@code --cut-after} settings for crash-testing a shell
 * command. Stored as JSON in saved crash states. Immutable.
 *
 * @param prepare creates the files that exist before the run; empty for none
 * @param check exits with code 0 if the files are valid
 * @param cutAfterNs the time after which a run is crashed even if it has not ended
 */
public record Commands(String prepare, String check, long cutAfterNs) {
  /** The default time until a running command is crashed; long enough for most servers to start. */
  public static final long CUT_AFTER_NS = 5_000_000_000L;

  public Commands withCheck(String other) {
    return new Commands(prepare, other, cutAfterNs);
  }
}
