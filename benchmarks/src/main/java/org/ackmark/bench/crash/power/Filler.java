package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ackmark.bench.process.Tool;
import org.ackmark.results.model.Quantities;

/**
 * A file that takes the free space of the tested file system, so that writes fail with a real
 * ENOSPC. A separate process writes it, because this JVM emulates the block device and could
 * deadlock. Each method blocks until the file system is synced.
 *
 * @param volume the mount point
 */
record Filler(Path volume) {
  /**
   * Fills the file $1 until the disk is full, and gives $2 bytes back. Most is only allocated,
   * which is fast. The rest is written, because no file system reports its free space exactly.
   */
  private static final String FILL =
      """
      : >>"$1" || exit
      most=$(($(stat -f -c '%a * %S' "$1") - 1048576))
      [ $most -le 0 ] || fallocate -o "$(stat -c %s "$1")" -l $most "$1"
      cat /dev/zero >>"$1"
      sync -f "$1" # the file system returns what it had only reserved
      dd if=/dev/zero of="$1" bs=4096 oflag=append conv=notrunc
      [ $2 = 0 ] || { truncate -s -$2 "$1" && sync -f "$1"; }
      """;

  private static final String EMPTY = "truncate -c -s 0 \"$1\" && sync -f \"$1\"";

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** Takes all space but this much, including what was freed since the last call. */
  void leave(long bytes) throws IOException, InterruptedException {
    run(FILL, bytes);
  }

  void empty() throws IOException, InterruptedException {
    run(EMPTY, 0);
  }

  /** Describes a disk with this much space, as a clause. */
  static String text(long leftBytes) {
    return leftBytes == 0
        ? "the disk was full"
        : "the disk had " + Quantities.size(leftBytes) + " left";
  }

  private void run(String script, long leftBytes) throws IOException, InterruptedException {
    String file = volume.resolve(TestedFileSystem.FILLER).toString();
    Tool.of(List.of("sh", "-c", script, "neighbour", file, Long.toString(leftBytes)), TIMEOUT)
        .run();
  }
}
