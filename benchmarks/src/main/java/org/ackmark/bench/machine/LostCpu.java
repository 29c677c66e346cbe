package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * Measures processor time that was requested but not given: stolen by the hypervisor, or withheld
 * by the limit of a control group. Thread-safe. Reads small files of the kernel.
 */
public final class LostCpu {
  private static final long NS_PER_TICK = 10_000_000; // proc(5): 100 ticks a second
  private static final long NS_PER_US = 1_000;

  private final KernelFiles files;
  private final CgroupFolders groups;

  public LostCpu(KernelFiles files) {
    this.files = files;
    this.groups = CgroupFolders.read(files, MountTable.read(files));
  }

  /**
   * The time since boot that all processes used, and the time that the hypervisor took from them or
   * limits took from this process's groups.
   */
  public record Reading(long usedNs, long lostNs) {
    /**
     * Returns the lost share of the time requested since {@code earlier}; empty if none was
     * requested.
     */
    public OptionalDouble percentSince(Reading earlier) {
      long lost = lostNs - earlier.lostNs;
      long asked = usedNs - earlier.usedNs + lost;
      return asked <= 0 ? OptionalDouble.empty() : OptionalDouble.of(100.0 * lost / asked);
    }
  }

  public Optional<Reading> read() {
    return CpuTime.read(files)
        .map(cpu -> {
          long used = cpu.totalTicks() - cpu.idleTicks() - cpu.stealTicks();
          return new Reading(used * NS_PER_TICK, cpu.stealTicks() * NS_PER_TICK + withheldNs());
        });
  }

  /** Returns the share lost since {@code earlier}; null if one of the readings is missing. */
  public Double percentSince(Optional<Reading> earlier) {
    OptionalDouble percent =
        earlier
            .flatMap(before -> read().map(now -> now.percentSince(before)))
            .orElse(OptionalDouble.empty());
    return percent.isPresent() ? percent.getAsDouble() : null;
  }

  /** Returns the processors that the control groups allow; empty if they set no limit. */
  public Optional<Double> quota() {
    return groups.cpus();
  }

  /** Returns the time since boot that limits took from this process's groups. */
  public long withheldNs() {
    // Groups are nested, so the longest time includes the others.
    Stream<Long> unified = values(groups.unified(), "throttled_usec ").map(us -> us * NS_PER_US);
    Stream<Long> older = values(groups.of("cpu"), "throttled_time ");
    return Stream.concat(unified, older).mapToLong(Long::longValue).max().orElse(0);
  }

  private static Stream<Long> values(List<Path> folders, String name) {
    return folders.stream()
        .flatMap(folder -> KernelFiles.lines(folder.resolve("cpu.stat")).stream())
        .filter(line -> line.startsWith(name))
        .flatMap(line -> KernelFiles.parse(line.substring(name.length()).strip()).stream());
  }
}
