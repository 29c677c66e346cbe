package org.ackmark.bench.replicas.ssh;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.replicas.node.NodeServer;

/**
 * A new secret, in a file that only this user's processes can read. The workers of the run read it
 * there. On Linux the file has no name, so it is gone even if this process is killed.
 */
final class RunSecret implements AutoCloseable {

  final String text;
  final Path file;
  private final Path created;
  private final FileChannel open;

  RunSecret() throws IOException {
    text = NodeServer.newSecret();
    created = Files.createTempFile("ackmark-", "").toRealPath();
    open = FileChannel.open(created);
    file = descriptorOf(created);
    if (!file.equals(created)) {
      Files.delete(created);
    }
    Files.writeString(file, text);
  }

  /** Returns the path in /proc of an open file, or the file itself if there is none. */
  private static Path descriptorOf(Path file) {
    Path self = Path.of("/proc/self");
    Path all = KernelFiles.link(self).map(self::resolveSibling).orElse(self).resolve("fd");
    return KernelFiles.entries(all)
        .filter(descriptor -> KernelFiles.link(descriptor).equals(Optional.of(file)))
        .findFirst()
        .orElse(file);
  }

  @Override
  public void close() throws IOException {
    try (open) {
      Files.deleteIfExists(created);
    }
  }
}
