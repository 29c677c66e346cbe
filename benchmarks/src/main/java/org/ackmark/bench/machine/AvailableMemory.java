package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads how much more memory this process can use without swapping or being killed. */
public final class AvailableMemory {
  private AvailableMemory() {}

  /** Returns the least that the machine or a cgroup has left; {@link Long#MAX_VALUE} if unknown. */
  public static long bytes(KernelFiles files) {
    CgroupDirectories groups = CgroupDirectories.read(files);
    Stream<Optional<Long>> ofGroups =
        Stream.concat(
            groups.unified().stream()
                .flatMap(group ->
                    Stream.of("memory.max", "memory.high")
                        .map(limit -> left(group, limit, "memory.current", ""))),
            groups.of("memory").stream()
                .map(group ->
                    left(group, "memory.limit_in_bytes", "memory.usage_in_bytes", "total_")));
    long ofMachine = files.memoryBytes("MemAvailable:").orElse(Long.MAX_VALUE);
    return ofGroups.flatMap(Optional::stream).reduce(ofMachine, Math::min);
  }

  /** The usage includes cached files, which the kernel drops when it needs the space. */
  private static Optional<Long> left(Path group, String limit, String usage, String prefix) {
    long used =
        KernelFiles.number(group.resolve(usage)).orElse(0L)
            - Stream.of("inactive_file ", "active_file ")
                .flatMap(
                    list -> KernelFiles.value(group.resolve("memory.stat"), prefix + list).stream())
                .reduce(0L, Long::sum);
    return KernelFiles.number(group.resolve(limit)).map(max -> max - Math.clamp(used, 0, max));
  }
}
