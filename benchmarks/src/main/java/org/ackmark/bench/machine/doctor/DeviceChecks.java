package org.ackmark.bench.machine.doctor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.machine.BlockDevice;

/** Checks the devices below the file system, and how they are configured. */
final class DeviceChecks {
  private static final String WRITE_CACHE = "write cache of the device";
  private static final Set<String> FAIR_SCHEDULERS = Set.of("bfq", "cfq");

  private DeviceChecks() {}

  static Map<String, Function<ExaminedMachine, Symptom>> all() {
    return Map.of(
        "D07", DeviceChecks::loop,
        "D11", DeviceChecks::known,
        "D12", DeviceChecks::flushCounter,
        "D13", DeviceChecks::writeCache,
        "D18", DeviceChecks::scheduler,
        "D22", DeviceChecks::throttled);
  }

  private static Stream<BlockDevice> chain(ExaminedMachine s) {
    return s.directory().device().stream().flatMap(BlockDevice::chain);
  }

  private static Symptom loop(ExaminedMachine s) {
    String evidence = s.directory().device().map(BlockDevice::describe).orElse("device unknown");
    return chain(s).anyMatch(d -> d.kind().equals("loop"))
        ? Symptom.warning(
            "a file takes the place of the disk",
            evidence,
            "choose a file system on the disk itself: the one that holds the file adds its own"
                + " work")
        : Symptom.fine("no loop device", evidence);
  }

  private static Symptom known(ExaminedMachine s) {
    return s.directory()
        .device()
        .map(d -> Symptom.fine("the device is known", d.describe()))
        .orElseGet(() ->
            Symptom.warning(
                "the device below the directory is unknown",
                "no block device for file system type " + s.directory().fileSystem(),
                "choose a directory on a block device that /sys shows"));
  }

  private static Symptom flushCounter(ExaminedMachine s) {
    List<BlockDevice> counting = s.directory().countingFlushes();
    return s.directory().flushes().isPresent()
        ? Symptom.fine(
            "flushes are counted",
            "/sys/block/*/stat of "
                + counting.stream().map(BlockDevice::name).collect(Collectors.joining(", ")))
        : Symptom.warning(
            "the kernel counts no flushes: no proof that syncs reach the device",
            "no field 16 in /sys/block/*/stat",
            "use Linux 5.5 or later, outside a container that hides the device");
  }

  private static Symptom writeCache(ExaminedMachine s) {
    if (s.disks().isEmpty()
        || s.disks().stream().anyMatch(d -> d.recorded().writeCache() == null)) {
      return Symptom.warning(
          WRITE_CACHE + ": unknown",
          "no queue/write_cache",
          "ask its maker whether it has a volatile cache, and whether the cache survives a power"
              + " loss");
    }
    String evidence =
        s.disks().stream()
            .map(d -> d.name() + " reports " + d.recorded().writeCache())
            .collect(Collectors.joining(", "));
    List<BlockDevice> through =
        s.disks().stream().filter(d -> d.recorded().writeCache().equals("write through")).toList();
    if (through.isEmpty()) {
      return Symptom.fine(WRITE_CACHE, evidence);
    }
    return through.stream().allMatch(d -> d.kind().equals("nvme"))
        ? Symptom.note(
            "the device reports that it has no volatile cache",
            evidence,
            "no flush will be counted")
        : Symptom.warning(
            "the kernel sends no flush to the device, because of its write_cache setting",
            evidence,
            "make sure that queue/write_cache was not set by hand, or that the cache survives a"
                + " power loss");
  }

  private static Symptom scheduler(ExaminedMachine s) {
    String evidence =
        s.disks().stream()
            .map(d -> d.name() + " uses " + scheduler(d).orElse("an unknown scheduler"))
            .collect(Collectors.joining(", "));
    return s.disks().stream().anyMatch(d -> FAIR_SCHEDULERS.contains(scheduler(d).orElse("")))
        ? Symptom.warning(
            "the I/O scheduler delays writes to share the disk fairly",
            evidence,
            "echo none (or mq-deadline) into /sys/block/DEVICE/queue/scheduler")
        : Symptom.fine("I/O scheduler", evidence.isEmpty() ? "device unknown" : evidence);
  }

  private static Optional<String> scheduler(BlockDevice disk) {
    return Optional.ofNullable(disk.recorded().scheduler());
  }

  /** Reports limits for any device, because in a stack of devices a limit may name any of them. */
  private static Symptom throttled(ExaminedMachine s) {
    List<String> limits = s.machine().cgroup().ioMax();
    return limits.isEmpty()
        ? Symptom.fine("no limit on I/O", "none in io.max or blkio.throttle")
        : Symptom.warning(
            "the control group limits I/O",
            String.join("; ", limits),
            "run outside it, unless you want to measure with this limit");
  }
}
