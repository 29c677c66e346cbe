package org.ackmark.results.judge.limit;

import java.util.EnumSet;
import java.util.Set;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Quantities;

/** Words the limits that lie in the pauses and CPUs of a watched machine. Immutable. */
record MachineText(MachineUse machine) {
  private static final Set<Cause> PAUSED = EnumSet.of(Cause.PAUSED_MACHINE, Cause.CPU_QUOTA);

  /** Blames the load generator for the one core that was exhausted. */
  static Limit singleSender(Limit core) {
    return new Limit(
        Cause.SENDER,
        "The load generator's single thread could not append at this rate.",
        core.advice());
  }

  Limit withStalls(Limit limit) {
    return machine.stalls() && !PAUSED.contains(limit.cause())
        ? limit.withMoreEvidence("The machine also stalled " + pauses(Wait.PAUSED_MACHINE) + ".")
        : limit;
  }

  Limit quota() {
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

  Limit pausedMachine() {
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

  Limit collections() {
    return new Limit(
        Cause.JVM_PAUSE,
        "Garbage collection paused the JVM " + pauses(Wait.JVM_PAUSE) + ".",
        "Allocate less memory, or try -XX:+UseZGC.");
  }

  Limit processor() {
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

  private String pauses(Wait kind) {
    return machine.pauses(kind).describe(machine.elapsedNs());
  }
}
