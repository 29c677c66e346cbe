package org.ackmark.results.store;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An output target that must be written in place instead of being replaced. This is a device, a
 * pipe, a socket, or one of this process's open file descriptors, such as {@code /dev/stdout}.
 */
final class SpecialFile {
  private static final int MAX_LINKS = 40; // as many as Linux follows
  private static final Path PROCESSES = Path.of("/proc");
  private static final Path OWN = Path.of("/proc/self/fd");
  private static final int TYPE = 0170000; // the file type bits of a mode: inode(7)
  private static final int SOCKET = 0140000;
  private static final int DISK = 0060000;
  private static final int FOLDER = 0040000;

  private SpecialFile() {}

  /** Follows symbolic links and returns the final path, which need not exist. */
  static Path targetOf(Path file) throws IOException {
    Path target = file;
    for (int links = 0; Files.isSymbolicLink(target) && !isOpenFile(target); links++) {
      if (links == MAX_LINKS) {
        throw new FileSystemLoopException(file.toString());
      }
      target = target.resolveSibling(Files.readSymbolicLink(target));
    }
    return target;
  }

  /** Returns whether the target exists and must not be replaced by a regular file. */
  static boolean is(Path target) throws IOException {
    return Files.exists(target) && (!Files.isRegularFile(target) || isOpenFile(target));
  }

  /** Returns whether the file is in /proc, whose links lead to open files that may have no path. */
  private static boolean isOpenFile(Path file) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    return folder != null && folder.toRealPath().startsWith(PROCESSES);
  }

  /** Appends the bytes. */
  static void write(Path target, byte[] bytes) throws IOException {
    FileDescriptor own = ownOutput(target);
    if (own != null) {
      new FileOutputStream(own).write(bytes); // not closed: the program still writes to it
      return;
    }
    try (OutputStream out = opened(target)) {
      out.write(bytes);
    }
  }

  /**
   * Returns this process's own descriptor for the target, or null. Opening it again would lose the
   * current file offset.
   */
  private static FileDescriptor ownOutput(Path target) throws IOException {
    if (!isOpenFile(target) || !Files.isSameFile(target.getParent(), OWN)) {
      return null;
    }
    return switch (target.getFileName().toString()) {
      case "1" -> FileDescriptor.out;
      case "2" -> FileDescriptor.err;
      default -> null;
    };
  }

  private static OutputStream opened(Path target) throws IOException {
    return switch ((int) Files.getAttribute(target, "unix:mode") & TYPE) {
      case DISK -> throw new FileSystemException(target.toString(), null, "it is a block device");
      case FOLDER -> throw new FileSystemException(target.toString(), null, "it is a directory");
      case SOCKET ->
          Channels.newOutputStream(SocketChannel.open(UnixDomainSocketAddress.of(target)));
      default -> new FileOutputStream(target.toFile(), true);
    };
  }
}
