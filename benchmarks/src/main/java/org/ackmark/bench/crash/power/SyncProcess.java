package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.machine.device.FileSystemType;

/**
 * A process that syncs the tested file system on request, as other programs and the kernel do on
 * any real machine. Each method blocks until the device has the data. Not thread-safe.
 *
 * <p>It is a separate process because this JVM emulates the block device. Killing the JVM stops the
 * device, and a thread of the same JVM that was in a sync would wait for it for ever.
 */
final class SyncProcess implements AutoCloseable {
  /**
   * Answers each order with an empty line or an error. On btrfs a file's sync logs only that file,
   * but a new label commits the transaction. A file may vanish while it is searched for.
   */
  private static final String SCRIPT =
      """
      while read -r order; do
        case $order in
          journal) ;;
          btrfs) btrfs filesystem label "$0" test >/dev/null ;;
          all) sync -f "$0" ;;
          *) find "$0" -inum "$order" -exec sync {} + 2>/dev/null || : ;;
        esac && echo >>"$0/neighbour" && sync "$0/neighbour" && echo || exit
      done
      """;

  private final Process process;
  private final boolean btrfs;

  /** Starts a process whose own file is beside the test directory. */
  SyncProcess(Path directory, FileSystemType type) throws IOException {
    this.btrfs = type == FileSystemType.BTRFS;
    this.process =
        new ProcessBuilder("sh", "-c", SCRIPT, directory.toAbsolutePath().getParent().toString())
            .redirectErrorStream(true)
            .start();
  }

  /** Makes the names and sizes of all files durable, but not their data. */
  void commitJournal() throws IOException {
    order(btrfs ? "btrfs" : "journal");
  }

  /** Makes one file durable. */
  void writeBack(long inode) throws IOException {
    order(Long.toString(inode));
  }

  /** Makes all files durable. */
  void writeBackAll() throws IOException {
    order("all");
  }

  private void order(String order) throws IOException {
    process.outputWriter().append(order).append('\n').flush();
    String answer = process.inputReader().readLine();
    if (!"".equals(answer)) {
      throw new IOException(
          "Ackmark's background writer could not sync the test disk: "
              + (answer == null ? "the process has exited" : answer));
    }
  }

  @Override
  public void close() throws IOException {
    process.outputWriter().close();
  }
}
