package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The flags of the descriptors through which processes can write to the files of a directory. */
public record WriteModes(List<Long> flags) {
  private static final int O_ACCMODE = 3;
  private static final int O_DSYNC = 0x1000;

  /** The bits of x86-64 and ARM64. Each is the other's O_DIRECTORY, which no writer sets. */
  private static final int O_DIRECT = 0x4000 | 0x10000;

  /** Reads the open descriptors of processes such as {@code /proc/self}. */
  public static WriteModes of(Stream<Path> processes, Path directory) {
    Path real = KernelFiles.real(directory).orElse(directory);
    return new WriteModes(processes.flatMap(process -> read(process, real)).toList());
  }

  private static Stream<Long> read(Path process, Path directory) {
    return KernelFiles.names(process.resolve("fd")).stream()
        .filter(fd ->
            KernelFiles.link(process.resolve("fd/" + fd))
                .filter(file -> file.startsWith(directory))
                .isPresent())
        .flatMap(fd -> KernelFiles.value(process.resolve("fdinfo/" + fd), "flags:").stream())
        .map(octal -> Long.parseLong(octal.toString(), 8))
        .filter(bits -> (bits & O_ACCMODE) != 0);
  }

  /** Returns whether some writes bypass the page cache. */
  public boolean direct() {
    return flags.stream().anyMatch(bits -> (bits & O_DIRECT) != 0);
  }

  /** Returns whether some writes bypass the page cache and are durable without a flush (FUA). */
  public boolean forceUnitAccess() {
    return flags.stream().anyMatch(bits -> (bits & O_DIRECT) != 0 && (bits & O_DSYNC) != 0);
  }
}
