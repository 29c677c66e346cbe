package org.ackmark.bench.machine.doctor;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.machine.BlockDevice;

/**
 * The {@code ackmark doctor} checks for block devices: loop devices, flush counters, write cache,
 * I/O scheduler, I/O limits and the state of a RAID.
 */
final class DeviceChecks {
  private static final String WRITE_CACHE = "write cache of the device";
  private static final Set<String> FAIR_SCHEDULERS = Set.of("bfq", "cfq");

  private DeviceChecks() {}

  static Symptom loop(ExaminedMachine s) {
    if (s.disks().isEmpty()) {
      return Symptom.unknown("loop devices");
    }
    String evidence = s.directory().describeDevices().orElseThrow();
    return s.directory().chain().anyMatch(d -> d.kind().equals("loop"))
        ? Symptom.warning(
            "the file system is on a loop device",
            evidence,
            "use a file system directly on the disk, because the backing file adds overhead")
        : Symptom.fine("no loop device", evidence);
  }

  static Symptom known(ExaminedMachine s) {
    return s.directory()
        .describeDevices()
        .map(devices -> Symptom.fine("block device identified", devices))
        .orElseGet(() ->
            Symptom.warning(
                "could not identify the directory's block device",
                "no block device for file system type " + s.directory().fileSystem(),
                "choose a directory on a block device that is listed in /sys"));
  }

  static Symptom flushCounter(ExaminedMachine s) {
    List<BlockDevice> counting = s.directory().countingFlushes();
    if (counting.isEmpty()) { // D11 warns of that
      return Symptom.unknown("counter of device flushes");
    }
    return s.directory().flushes().isPresent()
        ? Symptom.fine(
            "the kernel counts device flushes",
            "/sys/block/*/stat of "
                + counting.stream().map(BlockDevice::name).collect(Collectors.joining(", ")))
        : Symptom.warning(
            "results will show no device flushes, because their counter is unavailable",
            "no field 16 in /sys/block/*/stat",
            "use Linux 5.5 or later, and avoid containers that hide the device");
  }

  static Symptom writeCache(ExaminedMachine s) {
    if (s.disks().isEmpty()) {
      return Symptom.unknown(WRITE_CACHE);
    }
    if (s.disks().stream().anyMatch(d -> d.recorded().writeCache() == null)) {
      return Symptom.warning(
          WRITE_CACHE + ": unknown",
          "no queue/write_cache",
          "ask the vendor whether the device has a volatile cache, and whether the cache survives a"
              + " power loss");
    }
    String evidence =
        s.disks().stream()
            .map(d -> d.name() + " reports " + d.recorded().writeCache())
            .collect(Collectors.joining(", "));
    List<BlockDevice> through = s.disks().stream().filter(BlockDevice::isWriteThrough).toList();
    if (through.isEmpty()) {
      return Symptom.fine(WRITE_CACHE, evidence);
    }
    return through.stream().allMatch(BlockDevice::needsNoFlush)
        ? Symptom.note(
            "the driver reports that the device has no volatile cache, or a protected one",
            evidence,
            "expect a flush count of zero")
        : Symptom.warning(
            "the kernel sends no flushes to the device because write_cache is set to write through",
            evidence,
            "check whether queue/write_cache was set by hand; if so, make sure that the cache"
                + " survives a power loss");
  }

  static Symptom scheduler(ExaminedMachine s) {
    if (s.disks().isEmpty()) {
      return Symptom.unknown("I/O scheduler");
    }
    String evidence =
        s.disks().stream()
            .map(d -> d.name() + " uses " + scheduler(d).orElse("an unknown scheduler"))
            .collect(Collectors.joining(", "));
    return s.disks().stream().anyMatch(d -> FAIR_SCHEDULERS.contains(scheduler(d).orElse("")))
        ? Symptom.warning(
            "the I/O scheduler delays writes to share the disk fairly",
            evidence,
            "write 'none' or 'mq-deadline' to /sys/block/DEVICE/queue/scheduler")
        : Symptom.fine("I/O scheduler", evidence);
  }

  private static Optional<String> scheduler(BlockDevice disk) {
    return Optional.ofNullable(disk.recorded().scheduler());
  }

  static Symptom array(ExaminedMachine s) {
    String states =
        Stream.concat(
                s.directory()
                    .chain()
                    .flatMap(it -> it.repair().map(state -> it.name() + " is " + state).stream()),
                Stream.of("mount option degraded is set").filter(_ -> s.mountedWith("degraded")))
            .collect(Collectors.joining(", "));
    if (!states.isEmpty()) {
      return Symptom.warning(
          "a RAID is degraded or busy with itself, which changes its speed",
          states,
          "replace a failed member, and wait until /proc/mdstat or btrfs shows no more work");
    }
    return s.directory().chain().anyMatch(it -> it.kind().equals("md"))
        ? Symptom.fine("the RAID is complete and idle", "md/degraded and md/sync_action")
        : s.disks().isEmpty()
            ? Symptom.unknown("state of a RAID")
            : Symptom.fine("no md RAID; other kinds are not checked", s.diskNames());
  }

  /** Reports limits for any device, because in a stack of devices a limit may name any of them. */
  static Symptom throttled(ExaminedMachine s) {
    List<String> limits = s.machine().cgroup().ioMax();
    return limits.isEmpty()
        ? Symptom.fine("no limit on I/O", "no limit is set in io.max or blkio.throttle")
        : Symptom.warning(
            "a cgroup limits disk I/O",
            String.join("; ", limits),
            "run outside the cgroup, unless you want to measure with this limit");
  }
}
