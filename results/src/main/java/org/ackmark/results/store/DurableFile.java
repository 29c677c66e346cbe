package org.ackmark.results.store;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import org.ackmark.results.model.ResultsException;

/**
 * Writes output safely to a user-supplied path. If the path is a regular file, the file is replaced
 * atomically and synced. If it is a device, pipe or socket, the output is written to it directly.
 * Different threads may write different files concurrently.
 */
public final class DurableFile {
  /** Begins the names of hidden working files, which a killed process may leave behind. */
  public static final String TEMPORARY = ".ackmark-";

  private DurableFile() {}

  /**
   * Replaces the content of a file, even if the caller is interrupted. A symbolic link is followed.
   * An existing file keeps its owner, group and mode; if only root could preserve them, it is
   * overwritten in place, and a crash may then leave it incomplete. Writing to a pipe blocks until
   * it has a reader.
   *
   * @throws ResultsException if it can't be written
   */
  public static void replace(Path file, byte[] bytes) {
    try {
      Path target = SpecialFile.targetOf(file);
      if (SpecialFile.is(target)) {
        SpecialFile.write(target, bytes);
      } else {
        replaceRegular(target, bytes);
      }
    } catch (IOException e) {
      throw ResultsException.unwritable(file, e);
    }
  }

  /** As {@link #replace(Path, byte[])}, with a text in UTF-8. */
  public static void replace(Path file, String text) {
    replace(file, text.getBytes(StandardCharsets.UTF_8));
  }

  private static void replaceRegular(Path file, byte[] bytes) throws IOException {
    try {
      rename(file, bytes);
    } catch (FileSystemException e) {
      if (!Files.isWritable(file)) {
        throw e;
      }
      writeSynced(file, bytes); // can't keep the owner, or can't create a file there
    }
  }

  private static void rename(Path file, byte[] bytes) throws IOException {
    Path fresh = file.resolveSibling(temporaryName());
    Files.deleteIfExists(fresh);
    try {
      create(fresh, file);
      writeSynced(fresh, bytes);
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(fresh);
    }
    syncDirectory(file.toAbsolutePath().getParent());
  }

  /** Returns a hidden name that does not collide with the user's files. */
  private static String temporaryName() {
    return "%s%s-%s.tmp"
        .formatted(TEMPORARY, ProcessHandle.current().pid(), Thread.currentThread().threadId());
  }

  /**
   * Creates the file so that nobody else can read it until it has the old file's owner and mode.
   */
  private static void create(Path fresh, Path replaced) throws IOException {
    if (!Files.exists(replaced)) {
      Files.createFile(fresh);
      return;
    }
    Files.createFile(
        fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    PosixFileAttributes kept = Files.readAttributes(replaced, PosixFileAttributes.class);
    PosixFileAttributeView given = Files.getFileAttributeView(fresh, PosixFileAttributeView.class);
    if (!kept.group().equals(given.readAttributes().group())) {
      given.setGroup(kept.group());
    }
    if (!kept.owner().equals(given.readAttributes().owner())) {
      given.setOwner(kept.owner());
    }
    given.setPermissions(kept.permissions());
  }

  /** Uses a stream, because an interrupt would close a channel in the middle of the write. */
  private static void writeSynced(Path file, byte[] bytes) throws IOException {
    try (FileOutputStream out = new FileOutputStream(file.toFile())) {
      out.write(bytes);
      out.getFD().sync();
    }
  }

  /**
   * Syncs a directory. That needs a channel, so a pending interrupt is deferred until afterwards.
   */
  static void syncDirectory(Path directory) throws IOException {
    boolean interrupted = Thread.interrupted();
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
