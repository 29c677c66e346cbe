package org.ackmark.bench.machine;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Wraps posix_fadvise(2), mincore(2) and sync_file_range(2) on 64-bit Linux, to evict a whole file
 * from the page cache, verify the eviction, and start write-back. Thread-safe.
 */
final class CacheCalls {
  private static final int O_RDONLY_CLOEXEC = 0x80000;
  private static final int POSIX_FADV_DONTNEED = 4;
  private static final int SYNC_FILE_RANGE_WRITE = 2;
  private static final int MIN_PAGE_BYTES = 4096;

  private final MethodHandle open =
      NativeFunctions.link(
          "open",
          FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
          Linker.Option.firstVariadicArg(2));
  private final MethodHandle close = function("close", JAVA_INT);
  private final MethodHandle fadvise =
      function("posix_fadvise", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
  private final MethodHandle mincore = function("mincore", ADDRESS, JAVA_LONG, ADDRESS);

  private final MethodHandle syncFileRange =
      function("sync_file_range", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);

  private CacheCalls() {}

  /** Returns the calls; empty if the platform lacks them or the JVM denies native access. */
  static Optional<CacheCalls> link() {
    try {
      return Optional.of(new CacheCalls());
    } catch (UnsupportedOperationException | IllegalCallerException e) {
      return Optional.empty();
    }
  }

  /** Asks the kernel to drop a file's clean pages. Only {@link #mayBeCached} shows if it did. */
  void drop(Path file) {
    callOnWhole(file, fadvise, POSIX_FADV_DONTNEED);
  }

  /** Starts to write a file's dirty pages, and returns whether that worked. */
  boolean startWriteBack(Path file) {
    return callOnWhole(file, syncFileRange, SYNC_FILE_RANGE_WRITE);
  }

  /** Calls a function that takes a descriptor, a range and flags; returns whether it succeeded. */
  private boolean callOnWhole(Path file, MethodHandle function, int flags) {
    try (Arena arena = Arena.ofConfined()) {
      int fd = call(open, arena.allocateFrom(file.toString()), O_RDONLY_CLOEXEC);
      if (fd < 0) {
        return false;
      }
      int result = call(function, fd, 0L, 0L, flags);
      call(close, fd);
      return result == 0;
    }
  }

  /** Returns whether a page of the file is cached, or true if that is unknown. Reads no pages. */
  boolean mayBeCached(Path file) {
    try (FileChannel channel = FileChannel.open(file);
        Arena arena = Arena.ofConfined()) {
      long sizeBytes = channel.size();
      MemorySegment mapped = channel.map(FileChannel.MapMode.READ_ONLY, 0, sizeBytes, arena);
      MemorySegment pages = arena.allocate(Math.ceilDiv(sizeBytes, MIN_PAGE_BYTES));
      return call(mincore, mapped, sizeBytes, pages) != 0
          || pages.elements(JAVA_BYTE).anyMatch(page -> (page.get(JAVA_BYTE, 0) & 1) != 0);
    } catch (IOException e) {
      return true; // some file systems can't map files
    }
  }

  private static int call(MethodHandle function, Object... arguments) {
    return (int) NativeFunctions.call(function, arguments);
  }

  private static MethodHandle function(String name, MemoryLayout... arguments) {
    return NativeFunctions.link(name, FunctionDescriptor.of(JAVA_INT, arguments));
  }
}
