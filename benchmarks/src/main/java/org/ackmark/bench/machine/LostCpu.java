package org.ackmark.bench.machine;

import static org.ackmark.bench.machine.TaskStat.TICK_NS;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * Measures CPU time lost to hypervisor steal or cgroup throttling, by reading small kernel counter
 * files. Thread-safe.
 */
public final class LostCpu {
  private static final long NS_PER_US = 1_000;

  private final KernelFiles files;
  private final CgroupDirectories groups;

  public LostCpu(KernelFiles files) {
    this.files = files;
    this.groups = CgroupDirectories.read(files);
  }

  /** The CPU time that some processes have used so far, and the time that they were denied. */
  public record Times(long usedNs, long lostNs) {
    private OptionalDouble percentSince(Times earlier) {
      long lost = lostNs - earlier.lostNs;
      long asked = usedNs - earlier.usedNs + lost;
      return asked <= 0 ? OptionalDouble.empty() : OptionalDouble.of(100.0 * lost / asked);
    }
  }

  /**
   * The counters at one moment.
   *
   * @param machine machine-wide used time and steal time
   * @param groups used and throttled time of each of this process's cgroups, by directory
   */
  public record Reading(Times machine, Map<Path, Times> groups) {
    /**
     * Returns the percentage of requested CPU time lost since {@code earlier}: the throttled share
     * of the most throttled cgroup, plus the stolen share of the remainder. Empty if no CPU time
     * was requested.
     */
    public OptionalDouble percentSince(Reading earlier) {
      double throttled =
          groups.keySet().stream()
              .filter(earlier.groups::containsKey)
              .mapToDouble(
                  each -> groups.get(each).percentSince(earlier.groups.get(each)).orElse(0))
              .max()
              .orElse(0);
      OptionalDouble stolen = machine.percentSince(earlier.machine);
      return throttled == 0
          ? stolen
          : OptionalDouble.of(throttled + stolen.orElse(0) * (100 - throttled) / 100);
    }
  }

  public Optional<Reading> read() {
    return CpuTime.read(files)
        .map(cpu -> {
          long usedNs = (cpu.totalTicks() - cpu.idleTicks() - cpu.stealTicks()) * TICK_NS;
          return new Reading(new Times(usedNs, cpu.stealTicks() * TICK_NS), groupTimes(usedNs));
        });
  }

  /** A group that does not count its used time gets the machine's, which is an upper bound. */
  private Map<Path, Times> groupTimes(long machineUsedNs) {
    Map<Path, Times> times = new HashMap<>();
    for (Path group : groups.unified()) {
      long usedNs = value(group, "usage_usec ").map(us -> us * NS_PER_US).orElse(machineUsedNs);
      value(group, "throttled_usec ")
          .ifPresent(us -> times.put(group, new Times(usedNs, us * NS_PER_US)));
    }
    for (Path group : groups.of("cpu")) {
      long usedNs = accountedNs(group).orElse(machineUsedNs);
      value(group, "throttled_time ").ifPresent(ns -> times.put(group, new Times(usedNs, ns)));
    }
    return times;
  }

  /** Version 1 counts used time in another controller, which may have a mount of its own. */
  private Optional<Long> accountedNs(Path group) {
    List<Path> accounts = groups.of("cpuacct");
    Path name = groups.of("cpu").getLast().relativize(group);
    return accounts.isEmpty()
        ? Optional.empty()
        : KernelFiles.number(accounts.getLast().resolve(name).resolve("cpuacct.usage"));
  }

  /** Returns the share lost since {@code earlier}; null if one of the readings is missing. */
  public Double percentSince(Optional<Reading> earlier) {
    OptionalDouble percent =
        earlier
            .flatMap(before -> read().map(now -> now.percentSince(before)))
            .orElse(OptionalDouble.empty());
    return percent.isPresent() ? percent.getAsDouble() : null;
  }

  /** Returns the cgroup quota as a number of CPUs; empty if there is no quota. */
  public Optional<Double> quota() {
    return groups.cpus();
  }

  /** Returns the total throttled time of this process's cgroups since boot. */
  public long withheldNs() {
    // Groups are nested, so the longest time includes the others.
    Stream<Long> unified = values(groups.unified(), "throttled_usec ").map(us -> us * NS_PER_US);
    Stream<Long> older = values(groups.of("cpu"), "throttled_time ");
    return Stream.concat(unified, older).mapToLong(Long::longValue).max().orElse(0);
  }

  private static Optional<Long> value(Path folder, String name) {
    return KernelFiles.value(folder.resolve("cpu.stat"), name);
  }

  private static Stream<Long> values(List<Path> folders, String name) {
    return folders.stream().flatMap(folder -> value(folder, name).stream());
  }
}
