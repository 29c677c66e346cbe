package org.ackmark.bench.machine;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.Jdk;
import org.ackmark.results.model.environment.Kernel;
import org.ackmark.results.model.environment.Memory;
import org.ackmark.results.model.environment.Target;

/**
 * Collects the environment details stored with a benchmark run: hardware, kernel, JVM and data
 * directories. Stateless.
 */
public final class EnvironmentReader {
  /**
   * The kernel's settings that affect measurements, and their files. {@code dirtyRatioPercent} is
   * the share of free memory that may wait to be written back, and 0 if the limit is in bytes.
   * {@code ioUringDisabled} is 0 if all processes may use io_uring, 1 if some may, 2 if none may.
   */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "dirtyRatioPercent", "/proc/sys/vm/dirty_ratio",
          "dirtyBytes", "/proc/sys/vm/dirty_bytes",
          "ioUringDisabled", "/proc/sys/kernel/io_uring_disabled",
          "tcpAutocorking", "/proc/sys/net/ipv4/tcp_autocorking",
          "tcpSlowStartAfterIdle", "/proc/sys/net/ipv4/tcp_slow_start_after_idle",
          "busyPollMicros", "/proc/sys/net/core/busy_poll",
          "loopbackMtuBytes", "/sys/class/net/lo/mtu");

  private EnvironmentReader() {}

  /** Returns the environment that a run records; takes a few milliseconds. */
  public static Environment read(KernelFiles files, List<Path> directories, Instant takenAt) {
    List<MeasuredDirectory> measured =
        directories.stream().map(directory -> MeasuredDirectory.of(directory, files)).toList();
    return new Environment(
        null,
        takenAt,
        files.proc("sys/kernel/hostname").orElse(null),
        CpuInfo.read(files).cpu(files),
        kernel(files),
        jdk(),
        memory(files),
        CgroupDirectories.read(files).limits(),
        measured.stream().map(EnvironmentReader::target).toList(),
        NetworkReader.read(files),
        facts(files, measured),
        null,
        null);
  }

  private static Kernel kernel(KernelFiles files) {
    return new Kernel(
        System.getProperty("os.name"),
        files.proc("sys/kernel/osrelease").orElse("unknown"),
        virtualization(files).orElse(null),
        files.sys("devices/system/clocksource/clocksource0/current_clocksource").orElse(null),
        leadingNumber(files, "uptime"),
        leadingNumber(files, "loadavg"));
  }

  private static Double leadingNumber(KernelFiles files, String name) {
    return files.proc(name).map(text -> KernelFiles.decimal(text.split(" ", -1)[0])).orElse(null);
  }

  /**
   * Returns {@code none}, or for example {@code virtual machine (Amazon EC2 m7i.large)} with vendor
   * and product from the firmware; empty if it is not known whether the machine is virtual.
   */
  private static Optional<String> virtualization(KernelFiles files) {
    String vendor =
        Stream.of("sys_vendor", "product_name")
            .flatMap(name -> files.sys("class/dmi/id/" + name).stream())
            .reduce("", (a, b) -> (a + " " + b).strip());
    boolean shown =
        files.sys("hypervisor/type").isPresent()
            || files.proc("device-tree/hypervisor/compatible").isPresent()
            || isHypervisor(vendor);
    return CpuInfo.read(files)
        .hypervisor()
        .or(() -> shown ? Optional.of(true) : Optional.empty())
        .map(virtual ->
            virtual ? "virtual machine" + (vendor.isEmpty() ? "" : " (" + vendor + ")") : "none");
  }

  private static boolean isHypervisor(String vendor) {
    String lower = vendor.toLowerCase(Locale.ROOT);
    if (lower.contains("amazon ec2")) { // its servers without a hypervisor have the same vendor
      return !lower.contains(".metal");
    }
    return Stream.of("qemu", "kvm", "vmware", "virtual", "xen", "bochs", "google compute engine")
        .anyMatch(lower::contains);
  }

  private static Jdk jdk() {
    return new Jdk(
        System.getProperty("java.vendor", "unknown"),
        System.getProperty("java.vm.version", "unknown"),
        System.getProperty("java.vm.name", "unknown"),
        System.getProperty("java.home"),
        JavaCommand.arguments().stream()
            .filter(it -> !it.startsWith(Heap.LIMIT)) // the launcher's follows the free memory
            .toList(),
        EnvironmentReader.class.desiredAssertionStatus());
  }

  private static Memory memory(KernelFiles files) {
    return new Memory(
        files.memoryBytes("MemTotal:").orElseGet(EnvironmentReader::memoryBytes),
        files.memoryBytes("MemAvailable:").orElse(null));
  }

  private static long memoryBytes() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
  }

  private static Target target(MeasuredDirectory directory) {
    return new Target(
        directory.path().toString(),
        directory.fileSystem(),
        directory.mount().map(Mount::options).orElse(List.of()),
        directory.freeBytes().orElse(null),
        directory.chain().map(BlockDevice::recorded).toList());
  }

  private static Parameters facts(KernelFiles files, List<MeasuredDirectory> directories) {
    SortedMap<String, Object> facts = new TreeMap<>();
    SETTINGS.forEach((name, file) ->
        files
            .locate(Path.of(file))
            .flatMap(KernelFiles::number)
            .ifPresent(v -> facts.put(name, v)));
    files
        .proc("sys/net/ipv4/tcp_congestion_control")
        .ifPresent(v -> facts.put("tcpCongestionControl", v));
    CpuInfo.allowedList(files)
        .ifPresent(list -> {
          facts.put("allowedCpus", list);
          facts.put(Environment.ALLOWED_THREADS, (long) CpuInfo.allowed(files).cardinality());
        });
    turbo(files).ifPresent(v -> facts.put("turbo", v));
    long nodes =
        KernelFiles.names(files.sys().resolve("devices/system/node")).stream()
            .filter(name -> name.matches("node[0-9]+"))
            .count();
    if (nodes > 0) {
      facts.put("numaNodes", nodes);
    }
    List<String> batteries =
        KernelFiles.names(files.sys().resolve("class/power_supply")).stream()
            .filter(name -> name.startsWith("BAT"))
            .flatMap(name -> files.sys("class/power_supply/" + name + "/status").stream())
            .toList();
    if (!batteries.isEmpty()) {
      facts.put("onBattery", batteries.contains("Discharging"));
    }
    IntStream.range(0, directories.size())
        .forEach(i -> addFacts(facts, "target" + i, directories.get(i)));
    return Parameters.of(facts);
  }

  /** Returns whether the CPU's frequency may exceed its nominal value. */
  private static Optional<Boolean> turbo(KernelFiles files) {
    return KernelFiles.flag(files.sys().resolve("devices/system/cpu/intel_pstate/no_turbo"))
        .map(off -> !off)
        .or(() -> KernelFiles.flag(files.sys().resolve("devices/system/cpu/cpufreq/boost")));
  }

  private static void addFacts(
      SortedMap<String, Object> facts, String prefix, MeasuredDirectory directory) {
    directory.journal().ifPresent(v -> facts.put(prefix + "Ext4Journal", v));
    directory.totalBytes().ifPresent(v -> facts.put(prefix + "TotalBytes", v));
    for (BlockDevice disk : directory.disks()) {
      disk.nrRequests().ifPresent(v -> facts.put(prefix + "NrRequests", v));
      disk.discards().ifPresent(v -> facts.put(prefix + "Discards", v));
    }
  }
}
