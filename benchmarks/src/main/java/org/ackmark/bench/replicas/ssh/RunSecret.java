package org.ackmark.bench.replicas.ssh;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * A new secret, in a file that only this user's processes can read. The workers of the run read it
 * there. On Linux the file has no name, so it is gone even if this process is killed.
 */
final class RunSecret implements AutoCloseable {
  private static final int BYTES = 32;

  final String text;
  final Path file;
  private final Path created;
  private final FileChannel open;

  RunSecret() throws IOException {
    byte[] random = new byte[BYTES];
    new SecureRandom().nextBytes(random);
    text = HexFormat.of().formatHex(random);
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
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(Path.of("/proc/self/fd").toRealPath())) {
      for (Path descriptor : all) {
        if (leadsTo(descriptor, file)) {
          return descriptor;
        }
      }
      return file;
    } catch (IOException e) {
      return file;
    }
  }

  private static boolean leadsTo(Path descriptor, Path file) {
    try {
      return Files.readSymbolicLink(descriptor).equals(file);
    } catch (IOException e) {
      return false; // another thread has closed it
    }
  }

  @Override
  public void close() throws IOException {
    try (open) {
      Files.deleteIfExists(created);
    }
  }
}
