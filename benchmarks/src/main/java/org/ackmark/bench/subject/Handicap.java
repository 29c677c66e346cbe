package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.Quantity;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;

/**
 * A deliberate slowdown of known size, used to verify that the check for performance regressions
 * detects it. It is passed to the benchmark JVM as a system property. Immutable.
 *
 * @param text the handicap as the user gave it, such as {@code syncDelay=40us} or {@code
 *     appendCopy=4KiB}
 * @param syncDelayNs how long to spin after each sync
 * @param appendCopyBytes the number of extra bytes to copy for each appended record
 */
public record Handicap(String text, long syncDelayNs, int appendCopyBytes) {
  private static final String PROPERTY = "ackmark.handicap";
  private static final String SYNC_DELAY = "syncDelay";
  private static final String APPEND_COPY = "appendCopy";
  private static final int MAX_COPY_BYTES = 1 << 20;

  /** The handicap of this JVM, which is none unless the property is set. */
  public static final Handicap GIVEN =
      Optional.ofNullable(System.getProperty(PROPERTY))
          .map(Handicap::parse)
          .orElseGet(() -> new Handicap("", 0, 0));

  static final byte[] FROM = new byte[GIVEN.appendCopyBytes];
  static final byte[] TO = new byte[GIVEN.appendCopyBytes];

  /**
   * Parses a handicap.
   *
   * @throws IllegalArgumentException if there is no such handicap; the message names the valid ones
   */
  public static Handicap parse(String text) {
    int sign = text.indexOf('=');
    String name = sign < 0 ? text : text.substring(0, sign);
    String value = sign < 0 ? "" : text.substring(sign + 1);
    return switch (name) {
      case SYNC_DELAY -> new Handicap(text, Quantity.ns(value), 0);
      case APPEND_COPY -> new Handicap(text, 0, copyBytes(value));
      default ->
          throw new IllegalArgumentException(
              "there is no handicap '%s'; %s, as in syncDelay=40us or appendCopy=4KiB"
                  .formatted(text, NearestName.hint(name, List.of(SYNC_DELAY, APPEND_COPY))));
    };
  }

  private static int copyBytes(String value) {
    long bytes = Quantity.bytes(value);
    if (bytes > MAX_COPY_BYTES) {
      throw new IllegalArgumentException("appendCopy=" + value + ", must be at most 1MiB");
    }
    return Math.toIntExact(bytes);
  }

  public String jvmArgument() {
    return "-D" + PROPERTY + "=" + text;
  }

  /** Returns the disk of a directory, with the delay of this handicap after each sync. */
  public Disk disk(Path directory) throws IOException {
    Disk disk = new PosixDisk(directory);
    return syncDelayNs == 0 ? disk : new SlowDisk(disk);
  }

  /** Copies the additional bytes, and returns the record or value unchanged. */
  public <T> T carried(T record) {
    if (appendCopyBytes > 0) {
      System.arraycopy(FROM, 0, TO, 0, appendCopyBytes);
      FROM[0] = TO[appendCopyBytes - 1]; // keeps the compiler from removing the copy
    }
    return record;
  }

  /** A disk whose syncs take longer; the delay is on the thread that syncs. */
  private final class SlowDisk extends ForwardingDisk {
    SlowDisk(Disk below) {
      super(below);
    }

    @Override
    protected LogFile wrap(LogFile file, String name, FileMethod method) {
      return new ForwardingFile(file) {
        @Override
        public void sync() throws IOException {
          super.sync();
          long end = System.nanoTime() + syncDelayNs;
          while (System.nanoTime() - end < 0) {
            Thread.onSpinWait();
          }
        }
      };
    }
  }
}
