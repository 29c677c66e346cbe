package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ackmark.results.model.environment.Cpu;

/** Parses {@code /proc/cpuinfo}, which has one group of {@code key : value} lines per CPU. */
record CpuInfo(List<String> lines) {
  private static final String ALLOWED = "Cpus_allowed_list:";
  private static final Path GOVERNOR = Path.of("devices/system/cpu/cpu0/cpufreq/scaling_governor");

  static CpuInfo read(KernelFiles files) {
    return new CpuInfo(KernelFiles.lines(files.proc().resolve("cpuinfo")));
  }

  /** Returns the CPU. The governor is absent if the kernel does not choose the frequency. */
  Cpu cpu(KernelFiles files) {
    int threads = values("processor").size();
    return new Cpu(
        model().orElse("unknown"),
        System.getProperty("os.arch"),
        positive(values("physical id").stream().distinct().count()),
        positive(cores()),
        threads > 0 ? threads : Runtime.getRuntime().availableProcessors(),
        KernelFiles.text(files.sys().resolve(GOVERNOR)).orElse(null),
        first("microcode").orElse(null),
        first("bogomips").map(KernelFiles::decimal).orElse(null));
  }

  /** Returns the CPUs that this process may use, as in {@code 0-3,8}; empty if unknown. */
  static Optional<String> allowedList(KernelFiles files) {
    return KernelFiles.lines(files.proc().resolve("self/status")).stream()
        .filter(line -> line.matches(ALLOWED + "\\s*\\d+([-,]\\d+)*"))
        .map(line -> line.substring(ALLOWED.length()).strip())
        .findFirst();
  }

  /** Returns the same as a set; empty if unknown. */
  static BitSet allowed(KernelFiles files) {
    BitSet cpus = new BitSet();
    for (String range : allowedList(files).map(it -> it.split(",", -1)).orElse(new String[0])) {
      String[] ends = range.split("-", -1);
      cpus.set(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]) + 1);
    }
    return cpus;
  }

  /** Returns whether the CPU reports a hypervisor; absent on architectures without such a flag. */
  Optional<Boolean> hypervisor() {
    return first("flags").map(f -> List.of(f.split(" ", -1)).contains("hypervisor"));
  }

  /** On Arm, the kernel reports numbers instead of a name. */
  private Optional<String> model() {
    return first("model name")
        .or(() ->
            first("CPU implementer")
                .flatMap(maker -> first("CPU part").map(part -> "ARM " + maker + " " + part)));
  }

  private long cores() {
    List<String> packages = values("physical id");
    List<String> cores = values("core id");
    return IntStream.range(0, Math.min(packages.size(), cores.size()))
        .mapToObj(i -> packages.get(i) + "/" + cores.get(i))
        .distinct()
        .count();
  }

  private List<String> values(String key) {
    return lines.stream()
        .filter(l -> l.indexOf(':') > 0)
        .filter(l -> l.substring(0, l.indexOf(':')).strip().equals(key))
        .map(l -> l.substring(l.indexOf(':') + 1).strip())
        .toList();
  }

  private Optional<String> first(String key) {
    return values(key).stream().filter(v -> !v.isEmpty()).findFirst();
  }

  private static Integer positive(long count) {
    return count > 0 ? Math.toIntExact(count) : null;
  }
}
