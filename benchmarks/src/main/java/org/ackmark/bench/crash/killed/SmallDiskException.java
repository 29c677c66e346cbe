package org.ackmark.bench.crash.killed;

import java.io.File;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.ackmark.bench.crash.killed.VictimRunner.LogFailedException;
import org.ackmark.bench.input.Quantity;
import org.ackmark.results.judge.verdict.Gap;

/**
 * Thrown if a log can't start on an empty disk, or fills it. This says nothing about its guarantee.
 */
public final class SmallDiskException extends LogFailedException {
  private static final long serialVersionUID = 1L;
  private static final long FULL_BELOW_BYTES = 1 << 20;

  /** The text of strerror(3), and how Berkeley DB reports that its reserve is used up. */
  private static final Pattern NO_SPACE =
      Pattern.compile("No space left on device|Disk usage is not within");

  public SmallDiskException(String label, String error, boolean atStart, long diskBytes) {
    super(
        label,
        "the log %s test disk of %s: %s"
            .formatted(
                atStart ? "can't start on the empty" : "ran out of space on the",
                Quantity.ofBytes(diskBytes),
                error),
        error,
        atStart);
  }

  /** Returns whether a log's error comes from a full disk; not every log passes the reason on. */
  public static boolean explains(String error, Path directory) {
    File place = directory.toFile();
    return NO_SPACE.matcher(error).find()
        || (place.getTotalSpace() > 0 && place.getUsableSpace() < FULL_BELOW_BYTES);
  }

  public Gap gap() {
    return new Gap(
        getMessage().strip().replaceFirst("\\.$", ""), "if it needs more space, increase --size");
  }
}
