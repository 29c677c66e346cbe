package org.ackmark.bench.machine.limit;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.Limit;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Quantities;

/**
 * Identifies the bottleneck that limits a log's throughput or causes its tail latency. Has no side
 * effects.
 */
record BottleneckAnalysis(MachineUse machine, LogUse log) {
  /** Pauses that take this share of the time matter to a rate. */
  private static final double LARGE_SHARE = 0.10;

  /** A quota that withholds this share of the time reaches the p99. */
  private static final double MIN_THROTTLED_SHARE = 0.01;

  /** Steal also counts the wake-ups of a machine that often waits for its disk. */
  private static final double LARGE_LOST_PERCENT = 25;

  private static final double BUSY_CPU_SHARE = 0.85;
  private static final double BUSY_DEVICE_SHARE = 0.5;
  private static final Set<Cause> PAUSED = EnumSet.of(Cause.PAUSED_MACHINE, Cause.CPU_QUOTA);

  private DeviceBottleneck device() {
    return new DeviceBottleneck(machine.device(), log);
  }

  Limit ofRate() {
    return withStalls(pausedRate().orElseGet(this::runningRate));
  }

  Limit ofLateSender() {
    Limit limit = ofRate();
    boolean cpusLeft = limit.cause() == Cause.PROCESSOR && !uses(machine.cpus());
    return cpusLeft
        ? sender("The load generator's single thread could not append at this rate.")
        : limit;
  }

  private Optional<Limit> pausedRate() {
    boolean lost =
        machine.lostCpuPercent() != null && machine.lostCpuPercent() >= LARGE_LOST_PERCENT;
    if (machine.throttledShare() >= LARGE_SHARE) {
      return Optional.of(quota());
    }
    if (machine.share(Wait.JVM_PAUSE) >= LARGE_SHARE) {
      return Optional.of(collections());
    }
    if (machine.share(Wait.PAUSED_MACHINE) < LARGE_SHARE && !lost) {
      return Optional.empty();
    }
    // Heavy writers also make a host pause the machine, but cost the log more at the device.
    boolean mostlyAtDevice = log.busyShare() >= 2 * machine.share(Wait.PAUSED_MACHINE);
    return device()
        .otherWriters()
        .filter(_ -> mostlyAtDevice)
        .or(() -> Optional.of(pausedMachine()));
  }

  private Limit runningRate() {
    if (uses(machine.cpus()) || (!log.commitsWait() && uses(log.shards()))) {
      return processor();
    }
    if (log.busyShare() >= BUSY_DEVICE_SHARE) {
      return device().limit();
    }
    if ((log.seenWhole() && uses(log.shards())) || machine.share(Wait.PROCESSOR) >= LARGE_SHARE) {
      return processor();
    }
    return device()
        .declaredCap()
        .or(device()::otherWriters)
        .orElseGet(() ->
            new Limit(Cause.UNKNOWN, "Neither the disk nor the CPU appeared saturated.", null));
  }

  private boolean uses(int cpus) {
    return machine.usedCpus() != null && machine.usedCpus() >= BUSY_CPU_SHARE * cpus;
  }

  Limit ofSlowCommits(SlowCommits slow) {
    // Records in front of a commit prove no queue while it also waits for what was not measured.
    SlowCommits known = log.seenWhole() ? slow : slow.withoutQueue();
    String waits =
        "Causes of delay for the %s that took %s or more: %s."
            .formatted(
                Quantities.count(slow.count(), "commit"),
                Quantities.time(slow.fromNs()),
                known.breakdown());
    return withStalls(cause(slow).withMoreEvidence(waits));
  }

  private Limit cause(SlowCommits slow) {
    // A host that stops a machine also stops the threads that do its I/O, and not always together.
    // So some of the commits that it holds up seem to wait for the device.
    boolean mostlyPaused = machine.stalls() && 2 * slow.count(Wait.PAUSED_MACHINE) > slow.count();
    Wait wait = mostlyPaused ? Wait.PAUSED_MACHINE : slow.majority();
    boolean throttled = machine.throttledShare() >= MIN_THROTTLED_SHARE;
    if (machine.throttledShare() >= LARGE_SHARE || (throttled && wait == Wait.PAUSED_MACHINE)) {
      return quota();
    }
    return switch (wait) {
      case JVM_PAUSE -> collections();
      case PAUSED_MACHINE -> machine.pauses().containsKey(wait) ? pausedMachine() : unknown();
      case PROCESSOR -> processor();
      case ROLL ->
          new Limit(
              Cause.SEGMENT_ROLL,
              "Commits waited while the log switched to a new segment file.",
              "Use larger log segments, and recycle them.");
      case DEVICE -> device().limit();
      case SENDER ->
          sender("Records were sent late: append blocked, or the load generator waited for a CPU.");
      case QUEUE -> log.seenWhole() ? queue() : unseen();
      case UNKNOWN ->
          device().declaredCap().or(device()::otherWriters).orElseGet(BottleneckAnalysis::unknown);
    };
  }

  private Limit withStalls(Limit limit) {
    return machine.stalls() && !PAUSED.contains(limit.cause())
        ? limit.withMoreEvidence("The machine also stalled " + pauses(Wait.PAUSED_MACHINE) + ".")
        : limit;
  }

  private Limit quota() {
    String allowed =
        machine.cpuQuota() == null ? "" : " to " + Quantities.plain(machine.cpuQuota()) + " CPUs";
    String withheld =
        Quantities.time(machine.throttledNs())
            + " of CPU time within "
            + Quantities.time(machine.elapsedNs());
    return new Limit(
        Cause.CPU_QUOTA,
        "A cgroup quota limits this process" + allowed + ", and withheld " + withheld + ".",
        "Raise the CPU quota, or use less CPU: a group commit delay reduces syncs and thread"
            + " wake-ups.");
  }

  private Limit pausedMachine() {
    String stolen =
        machine.lostCpuPercent() == null || machine.lostCpuPercent() < 1
            ? ""
            : " The hypervisor withheld %s of the requested CPU time."
                .formatted(Quantities.percent(machine.lostCpuPercent()));
    String stood =
        machine.pauses(Wait.PAUSED_MACHINE).count() == 0
            ? ""
            : "The process stalled %s, outside garbage collections."
                .formatted(pauses(Wait.PAUSED_MACHINE));
    return new Limit(
        Cause.PAUSED_MACHINE,
        (stood + stolen).strip(),
        "The host may be enforcing a CPU quota. Try fewer syncs (a group commit delay) or dedicated"
            + " CPUs.");
  }

  private Limit collections() {
    return new Limit(
        Cause.JVM_PAUSE,
        "Garbage collection paused the JVM " + pauses(Wait.JVM_PAUSE) + ".",
        "Allocate less memory, or try -XX:+UseZGC.");
  }

  private Limit processor() {
    String used =
        machine.usedCpus() == null
            ? ""
            : "The process used %s of %s CPUs."
                .formatted(Quantities.ratio(machine.usedCpus()), machine.cpus());
    String waited =
        machine.pauses(Wait.PROCESSOR).count() == 0
            ? ""
            : " A thread waited for a free CPU " + pauses(Wait.PROCESSOR) + ".";
    return new Limit(
        Cause.PROCESSOR,
        (used + waited).strip(),
        "Stop other programs, or use faster or more CPUs.");
  }

  private static Limit sender(String evidence) {
    return new Limit(
        Cause.SENDER,
        evidence,
        "The bottleneck is the load generator, not the log. Try a lower rate.");
  }

  private static Limit queue() {
    return new Limit(
        Cause.QUEUE,
        "Commits queued behind other records, or waited for their batch to fill.",
        "Lower the request rate or the group commit delay.");
  }

  private static Limit unseen() {
    return new Limit(
        Cause.UNKNOWN,
        "Most of the slow commits waited for something that is not measured, such as other"
            + " replicas.",
        null);
  }

  private static Limit unknown() {
    return new Limit(Cause.UNKNOWN, "No measured cause explains most of the slow commits.", null);
  }

  private String pauses(Wait kind) {
    return machine.pauses(kind).describe(machine.elapsedNs());
  }
}
