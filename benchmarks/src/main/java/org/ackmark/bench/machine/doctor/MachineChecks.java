package org.ackmark.bench.machine.doctor;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.machine.IdleWatch;
import org.ackmark.results.judge.limit.MachineUse;
import org.ackmark.results.model.Quantities;

/**
 * Checks for CPU, kernel and JVM conditions that make benchmark results unstable or
 * unrepresentative of production.
 */
final class MachineChecks {
  private static final long MIN_MEMORY_BYTES = 192L << 20; // a follower's heap
  private static final Set<String> SLOW_CLOCKS =
      Set.of("hpet", "acpi_pm", "jiffies", "refined-jiffies");

  private static final String SLOW_ARGUMENTS =
      "-agent -javaagent -Xint -Xcomp -Xrun -Xdebug -XX:TieredStopAtLevel -XX:-TieredCompilation";

  private MachineChecks() {}

  static Symptom memory(ExaminedMachine s) {
    long bytes = s.availableBytes();
    if (bytes == Long.MAX_VALUE) {
      return Symptom.unknown("available memory");
    }
    String evidence = Quantities.size(bytes) + " available";
    return bytes < MIN_MEMORY_BYTES
        ? Symptom.refusal(
            "memory is so short that the kernel may kill a process", evidence, "free some memory")
        : Symptom.fine("available memory", evidence);
  }

  static Symptom processorLimit(ExaminedMachine s) {
    Double cpus = s.machine().cgroup().cpus();
    if (cpus == null) {
      return Symptom.fine("no CPU quota", "no quota is set in cpu.max or cpu.cfs_quota_us");
    }
    return Symptom.warning(
        "a cgroup CPU quota is set: threads stall when the quota is used up",
        String.format(Locale.ROOT, "%.2f CPUs", cpus),
        "run outside the cgroup, unless you want to measure with this limit");
  }

  static Symptom governor(ExaminedMachine s) {
    String governor = s.machine().cpu().governor();
    if (governor == null) {
      return Symptom.fine(
          "frequency governor", "none: the firmware or hypervisor controls the frequency");
    }
    return governor.equals("performance")
        ? Symptom.fine("frequency governor", governor)
        : Symptom.warning(
            "the CPU frequency drops during I/O waits",
            "governor " + governor,
            "cpupower frequency-set -g performance");
  }

  static Symptom turbo(ExaminedMachine s) {
    return s.machine()
        .facts()
        .value("turbo")
        .map(on ->
            on.equals(true)
                ? Symptom.note(
                    "turbo boost is on: the CPU frequency varies with temperature and the load on"
                        + " other cores",
                    "intel_pstate/no_turbo or cpufreq/boost",
                    "disable turbo boost to detect differences of a few per cent")
                : Symptom.fine("turbo boost is off", "intel_pstate/no_turbo or cpufreq/boost"))
        .orElseGet(() -> Symptom.unknown("turbo"));
  }

  static Symptom steal(ExaminedMachine s) {
    Optional<Double> steal = s.trials().watch().flatMap(IdleWatch::stealPercent);
    if (steal.isEmpty()) {
      return Symptom.unknown("CPU steal time");
    }
    String evidence = "steal " + Quantities.percent(steal.get());
    return steal.get() <= IdleWatch.STEAL_PERCENT
        ? Symptom.fine("no significant CPU steal time", evidence)
        : Symptom.warning(
            "the hypervisor gives CPU time to other virtual machines",
            evidence,
            "use a dedicated machine, or measure more blocks");
  }

  static Symptom stalls(ExaminedMachine s) {
    Optional<MachineUse> use = s.trials().underLoad();
    String evidence = use.flatMap(MachineUse::describeStalls).orElse(null);
    if (evidence == null) {
      return Symptom.unknown("stalls under load");
    }
    return use.get().stalls()
        ? Symptom.warning(
            "the machine stalls under load, which can dominate p99 commit latency",
            evidence,
            "check for a CPU quota on the container or host; syncing less often may avoid"
                + " throttling")
        : Symptom.fine("the machine does not stall under load", evidence);
  }

  static Symptom virtual(ExaminedMachine s) {
    return switch (s.machine().kernel().virtualization()) {
      case null -> Symptom.unknown("virtualisation");
      case "none" -> Symptom.fine("not a virtual machine", "no hypervisor flag in /proc/cpuinfo");
      case String hypervisor ->
          Symptom.note(
              "this is a virtual machine: whether a flush is durable depends on the hypervisor",
              hypervisor,
              "ask the provider whether flushes reach stable storage");
    };
  }

  static Symptom battery(ExaminedMachine s) {
    return s.machine().facts().value("onBattery").equals(Optional.of(true))
        ? Symptom.warning(
            "the machine runs on its battery",
            "class/power_supply reports Discharging",
            "connect the power supply")
        : Symptom.fine("not on battery", "no battery is discharging");
  }

  static Symptom clock(ExaminedMachine s) {
    String clock = s.machine().kernel().clockSource();
    if (clock == null) {
      return Symptom.unknown("clock source");
    }
    return SLOW_CLOCKS.contains(clock)
        ? Symptom.warning(
            "reading the clock is slow",
            "clock source " + clock,
            "use the tsc clock source if it is stable on this machine")
        : Symptom.fine("clock source", clock);
  }

  static Symptom assertions(ExaminedMachine s) {
    return s.machine().jdk().assertionsEnabled()
        ? Symptom.warning("Java assertions are enabled", "started with -ea", "start without -ea")
        : Symptom.fine("Java assertions are disabled", "not started with -ea");
  }

  static Symptom slowing(ExaminedMachine s) {
    List<String> slowing =
        s.machine().jdk().arguments().stream()
            .filter(
                argument -> Stream.of(SLOW_ARGUMENTS.split(" ", -1)).anyMatch(argument::startsWith))
            .toList();
    return slowing.isEmpty()
        ? Symptom.fine("no agent or option slows down the JVM", "JVM arguments checked")
        : Symptom.warning(
            "an agent or option slows down the JVM",
            String.join(" ", slowing),
            "remove these JVM options");
  }
}
