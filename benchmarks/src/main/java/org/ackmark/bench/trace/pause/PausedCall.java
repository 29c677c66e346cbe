package org.ackmark.bench.trace.pause;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A system call that has not begun. Its memory and files can be read only while it is paused.
 *
 * @param thread the calling thread, as this process's PID namespace numbers it
 * @param arguments all six argument registers
 */
public record PausedCall(SystemCall call, int thread, List<Long> arguments) {
  private static final int PATH_MAX = 4096;
  private static final int AT_FDCWD = -100;

  /** Returns the link in {@code /proc} to the affected file; empty if it takes no descriptor. */
  public Optional<Path> descriptor() {
    int index = call.descriptorArgument();
    return index < 0
        ? Optional.empty()
        : Optional.of(proc("fd/" + arguments.get(index).intValue()));
  }

  /** Returns a path argument as an absolute path. Symbolic links in it are not followed. */
  public Path path(int argument) throws IOException {
    Path path = Path.of(text(argument).orElse(""));
    if (path.isAbsolute()) {
      return path.normalize();
    }
    // The calls that end in "at" take the descriptor of a directory just before the path.
    boolean at = argument > 0 && !call.pathArguments().contains(argument - 1);
    int start = at ? arguments.get(argument - 1).intValue() : AT_FDCWD;
    return Files.readSymbolicLink(proc(start == AT_FDCWD ? "cwd" : "fd/" + start))
        .resolve(path)
        .normalize();
  }

  /** Returns the string to which an argument points; empty if it can't be read. */
  public Optional<String> text(int argument) {
    ByteBuffer bytes = memory(argument, PATH_MAX);
    for (int end = 0; end < bytes.limit(); end++) {
      if (bytes.get(end) == 0) {
        return Optional.of(StandardCharsets.UTF_8.decode(bytes.limit(end)).toString());
      }
    }
    return Optional.empty();
  }

  /** Returns the bytes to which an argument points, as far as they can be read. */
  public ByteBuffer memory(int argument, int maxBytes) {
    ByteBuffer bytes = ByteBuffer.allocate(maxBytes).order(ByteOrder.nativeOrder());
    try (FileChannel memory = FileChannel.open(proc("mem"))) {
      memory.read(bytes, Math.max(0, arguments.get(argument)));
    } catch (IOException e) {
      // The pointer is invalid, or the thread was killed. The caller sees that bytes are missing.
    }
    return bytes.flip();
  }

  private Path proc(String name) {
    return Path.of("/proc", Integer.toString(thread), name);
  }
}
