package org.ackmark.bench.machine;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.ackmark.bench.machine.DirectoryException.Reason;

/**
 * Checks that a directory is writable and has enough free space. Creates a test file instead of
 * checking permissions, because permissions do not apply to root.
 */
final class UsableDirectory {
  private static final String NAME_PREFIX = ".ackmark-";

  private UsableDirectory() {}

  /**
   * Checks that {@code bytes} can be written in {@code directory}. Blocks while it writes.
   *
   * @throws DirectoryException if they can't
   */
  static void check(Path directory, long bytes) throws DirectoryException {
    if (!Files.exists(directory)) {
      throw new DirectoryException(
          Reason.MISSING, directory + " does not exist", "create it on the disk to measure");
    }
    if (!Files.isDirectory(directory)) {
      throw new DirectoryException(
          Reason.NOT_A_DIRECTORY,
          directory + " is not a directory",
          "specify a directory on the disk to measure");
    }
    makeFile(directory);
    checkSpace(directory, bytes);
  }

  private static void makeFile(Path directory) throws DirectoryException {
    try {
      Path file = Files.createTempFile(directory, NAME_PREFIX, ".tmp");
      try {
        Files.write(file, new byte[1]);
      } finally { // on a full disk the file is created, but the write fails
        Files.delete(file);
      }
    } catch (IOException e) {
      DirectoryException refused =
          new DirectoryException(
              Reason.READ_ONLY,
              "could not create a file in " + directory + " (" + cause(e) + ")",
              "choose another directory");
      refused.initCause(e);
      throw refused;
    }
  }

  private static String cause(IOException e) {
    return switch (e) {
      case AccessDeniedException _ -> "permission denied";
      case NoSuchFileException _ -> "the file system does not support creating files";
      case FileSystemException f when f.getReason() != null -> f.getReason();
      default -> e.getMessage();
    };
  }

  private static void checkSpace(Path directory, long bytes) throws DirectoryException {
    long free = directory.toFile().getUsableSpace();
    boolean known = directory.toFile().getTotalSpace() > 0; // else a full disk will fail a write
    if (known && free < bytes) {
      throw new DirectoryException(
          Reason.TOO_SMALL,
          "%s has %s MiB free, but %s MiB are needed"
              .formatted(directory, free >> 20, (bytes >> 20) + 1),
          "free some space or choose another directory");
    }
  }
}
