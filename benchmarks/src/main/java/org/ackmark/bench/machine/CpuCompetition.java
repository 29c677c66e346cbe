package org.ackmark.bench.machine;

import static org.ackmark.bench.machine.TaskStat.TICK_NS;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures the CPU time that other processes take from a benchmark. Their time is the user time of
 * the CPUs that this process may use, less that of the benchmark's processes. That includes
 * processes which are short-lived or outside a container, and leaves out the kernel threads and
 * interrupts that do the benchmark's I/O. It counts only as far as the benchmark's threads waited
 * while no CPU was idle.
 *
 * <p>A reading opens one file for each thread, so take it outside timed code. Immutable.
 */
public final class CpuCompetition {
  private final KernelFiles files;
  private final List<Long> pids;
  private final BitSet cpus;
  private final Optional<Reading> first;

  private record Scheduled(long runningNs, long waitingNs) {}

  private record Reading(
      long allTicks, long idleTicks, long othersTicks, int cpus, Map<String, Scheduled> threads) {}

  CpuCompetition(KernelFiles files, List<Long> pids) {
    this.files = files;
    this.pids = List.copyOf(pids);
    this.cpus = CpuInfo.allowed(files);
    this.first = read();
  }

  /**
   * Starts to measure for this JVM, the JVM that started it, and all that they have started.
   *
   * @param hosts whether replica nodes were started elsewhere, perhaps by this machine's sshd
   */
  public static CpuCompetition fromNow(boolean hosts) {
    KernelFiles files = KernelFiles.live();
    ProcessHandle self = ProcessHandle.current();
    ProcessHandle root =
        self.parent().filter(it -> it.info().command().equals(self.info().command())).orElse(self);
    Stream<Long> family =
        Stream.concat(Stream.of(root), root.descendants()).map(ProcessHandle::pid);
    return new CpuCompetition(
        files, Stream.concat(family, hosts ? nodes(files) : Stream.empty()).distinct().toList());
  }

  static Stream<Long> nodes(KernelFiles files) {
    return KernelFiles.names(files.proc()).stream()
        .flatMap(name -> KernelFiles.parse(name).stream())
        .filter(pid -> files.proc(pid + "/cmdline").orElse("").contains("\0quorum\0node\0"));
  }

  /**
   * Returns the time taken so far, as a percentage of what the benchmark asked for, or of one CPU
   * if it asked for less. Empty if the kernel does not tell, or one of its processes has ended.
   */
  public Optional<Double> percent() {
    return use().map(Use::percent);
  }

  /**
   * How the CPUs were used since the start.
   *
   * @param percent see {@link CpuCompetition#percent}
   * @param busyNs the mean time for which one of the allowed CPUs was not idle, whoever used it
   */
  public record Use(double percent, long busyNs) {}

  /** Is empty whenever {@link #percent} is. */
  public Optional<Use> use() {
    return first.flatMap(before ->
        read().filter(now -> now.allTicks > before.allTicks).map(now -> use(before, now)));
  }

  private Use use(Reading before, Reading now) {
    long runningNs = 0;
    long waitingNs = 0;
    for (Map.Entry<String, Scheduled> thread : now.threads.entrySet()) {
      Scheduled earlier = before.threads.getOrDefault(thread.getKey(), new Scheduled(0, 0));
      runningNs += thread.getValue().runningNs - earlier.runningNs;
      waitingNs += thread.getValue().waitingNs - earlier.waitingNs;
    }
    double elapsedTicks = (double) (now.allTicks - before.allTicks) / now.cpus;
    double saturatedShare = Math.max(0, 1 - (now.idleTicks - before.idleTicks) / elapsedTicks);
    // Each counter is rounded to ticks. This is 2.4 standard deviations of their sum.
    double roundingTicks = Math.sqrt(now.cpus + pids.size());
    double othersNs = (now.othersTicks - before.othersTicks - roundingTicks) * TICK_NS;
    double takenNs = saturatedShare * Math.max(0, Math.min(othersNs, (double) waitingNs));
    long busyTicks = now.allTicks - now.idleTicks - (before.allTicks - before.idleTicks);
    return new Use(
        100 * takenNs / Math.max(runningNs + takenNs, elapsedTicks * TICK_NS),
        Math.max(0, busyTicks) * TICK_NS / now.cpus);
  }

  private Optional<Reading> read() {
    List<CpuTime> allowed = CpuTime.ofEach(files, cpus::get);
    long allTicks = allowed.stream().mapToLong(CpuTime::totalTicks).sum();
    long idleTicks = allowed.stream().mapToLong(CpuTime::idleTicks).sum();
    long userTicks = allowed.stream().mapToLong(CpuTime::userTicks).sum();
    for (long pid : pids) {
      Optional<TaskStat> stat = TaskStat.of(files.proc().resolve(Long.toString(pid)));
      if (stat.isEmpty()) {
        return Optional.empty();
      }
      userTicks -= stat.get().ticks(TaskStat.USER_TIME);
    }
    return Optional.of(new Reading(allTicks, idleTicks, userTicks, allowed.size(), threads()))
        .filter(it -> !it.threads.isEmpty());
  }

  private Map<String, Scheduled> threads() {
    Map<String, Scheduled> threads = new HashMap<>();
    for (long pid : pids) {
      for (String id : KernelFiles.names(files.proc().resolve(pid + "/task"))) {
        files
            .proc(pid + "/task/" + id + "/schedstat")
            .map(KernelFiles::numbers)
            .filter(times -> times.length > 1)
            .ifPresent(times -> threads.put(id, new Scheduled(times[0], times[1])));
      }
    }
    return threads;
  }
}
