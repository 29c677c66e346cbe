package org.ackmark.bench.machine.limit;

import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.judge.summary.Bottleneck;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Quantities;

/**
 * Finds what interferes with a log's throughput from outside, and what causes its tail latency. Has
 * no side effects.
 */
record BottleneckAnalysis(MachineUse machine, LogUse log) {
  /** Pauses that take this share of the time matter to a rate. */
  private static final double LARGE_SHARE = 0.10;

  /** A quota that withholds this share of the time reaches the p99. */
  private static final double MIN_THROTTLED_SHARE = 0.01;

  /** Steal also counts the wake-ups of a machine that often waits for its disk. */
  private static final double LARGE_LOST_PERCENT = 25;

  /**
   * A log that mostly waits for its disk is not slowed by losing a share of its little CPU time.
   */
  private static final double MIN_LOST_CORES = 0.2;

  private static final Set<Cause> MAY_BE_THROTTLED =
      EnumSet.of(Cause.SYNC_TIME, Cause.BANDWIDTH, Cause.SHARED_DISK, Cause.UNKNOWN);
  private static final Set<Cause> PAUSED = EnumSet.of(Cause.PAUSED_MACHINE, Cause.CPU_QUOTA);

  private DeviceBottleneck device() {
    return new DeviceBottleneck(machine.device(), log);
  }

  /** Returns the limit that the log's own use of resources gives, unless something overrides it. */
  Limit ofRate(Limit found) {
    if (found.cause() == Cause.LINK_BANDWIDTH) { // a link that is full can't have rested much
      return withStalls(found);
    }
    return withStalls(
        pausedRate()
            .or(() ->
                device()
                    .outside()
                    .filter(it -> MAY_BE_THROTTLED.contains(found.cause()))
                    .filter(it -> it.cause() != Cause.UNKNOWN))
            .orElse(found));
  }

  Limit ofLateSender(Limit found) {
    Limit limit = ofRate(found);
    return limit.cause() == Cause.ONE_CORE
        ? new Limit(
            Cause.SENDER,
            "The load generator's single thread could not append at this rate.",
            limit.advice())
        : limit;
  }

  private Optional<Limit> pausedRate() {
    double lostPercent = Objects.requireNonNullElse(machine.lostCpuPercent(), 0.0);
    boolean lost =
        lostPercent >= LARGE_LOST_PERCENT
            && (machine.usedCpus() == null
                || machine.usedCpus() * lostPercent >= MIN_LOST_CORES * (100 - lostPercent));
    if (Bottleneck.isQuotaUsedUp(machine.throttledShare())) {
      return Optional.of(quota());
    }
    if (machine.share(Wait.JVM_PAUSE) >= LARGE_SHARE) {
      return Optional.of(collections());
    }
    if (machine.share(Wait.PAUSED_MACHINE) < LARGE_SHARE && !lost) {
      return Optional.empty();
    }
    // Heavy writers also make a host pause the machine, but cost the log more at the device.
    boolean mostlyAtDevice = log.disk().busyShare() >= 2 * machine.share(Wait.PAUSED_MACHINE);
    return device()
        .otherWriters()
        .filter(_ -> mostlyAtDevice)
        .or(() -> Optional.of(pausedMachine()));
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
    if (Bottleneck.isQuotaUsedUp(machine.throttledShare())
        || (throttled && wait == Wait.PAUSED_MACHINE)) {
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
        machine.usedCpus() != null && machine.usedCpus() < machine.cpus() / 2.0
            ? "Stop other programs, or give this one CPUs of its own."
            : "Use more CPUs.");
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
