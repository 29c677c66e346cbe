package org.ackmark.bench.machine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.environment.Device;

/** Finds block devices in {@code /sys}, and describes them. {@link DeviceLayers} stacks them. */
record DeviceTree(KernelFiles files) {
  /** Prefixes of device names, and the kind of device for each. */
  private static final String KINDS =
      "nvme=nvme vd=virtio sd=scsi xvd=xen dm-=dm md=md loop=loop mmcblk=mmc pmem=pmem nbd=nbd"
          + " rbd=rbd zram=zram ram=ram bcache=bcache";

  private static final Pattern NVME = Pattern.compile("(nvme\\d+)(n\\d+)");

  Optional<Path> folder(Mount mount) {
    return KernelFiles.real(files.sys().resolve("dev/block").resolve(mount.device()))
        .or(() -> bySource(mount.source()));
  }

  /**
   * btrfs and other file systems have device numbers of their own, but the source names the device.
   */
  Optional<Path> bySource(String source) {
    if (!source.startsWith("/dev/")) {
      return Optional.empty();
    }
    if (!source.startsWith("/dev/mapper/")) {
      return byName(source.substring("/dev/".length()));
    }
    String name = source.substring("/dev/mapper/".length());
    Path devices = files.sys().resolve("class/block");
    return KernelFiles.names(devices).stream()
        .filter(d -> KernelFiles.text(devices.resolve(d + "/dm/name")).equals(Optional.of(name)))
        .findFirst()
        .flatMap(this::byName);
  }

  Optional<Path> byName(String name) {
    return KernelFiles.real(files.sys().resolve("class/block").resolve(name));
  }

  /** {@code nvme0n1} is reached by {@code nvme0c0n1}, {@code nvme0c1n1} and so on. */
  private List<Path> paths(String name) {
    Matcher drive = NVME.matcher(name);
    if (!drive.matches()) {
      return List.of();
    }
    Pattern path = Pattern.compile(drive.group(1) + "c\\d+" + drive.group(2));
    return KernelFiles.names(files.sys().resolve("class/block")).stream()
        .filter(each -> path.matcher(each).matches())
        .flatMap(each -> byName(each).stream())
        .toList();
  }

  /** Returns a device without those below it. */
  BlockDevice describe(Path folder) {
    String name = folder.getFileName().toString();
    String kind = kind(folder, name);
    Optional<String> detail = detail(folder);
    List<Path> paths = paths(name);
    List<Path> counting = paths.isEmpty() ? List.of(folder) : paths;
    Path queue = folder.resolve("queue");
    Device recorded =
        new Device(
            name,
            kind + detail.map(d -> " " + d).orElse(""),
            text(folder, "device/model"),
            text(folder, "device/firmware_rev", "device/rev"),
            text(folder, "device/serial", "serial"),
            KernelFiles.number(folder.resolve("size")).map(sectors -> sectors * 512).orElse(null),
            text(queue, "write_cache"),
            KernelFiles.flag(queue.resolve("fua")).orElse(null),
            KernelFiles.text(queue.resolve("scheduler")).map(DeviceTree::chosen).orElse(null),
            KernelFiles.flag(queue.resolve("rotational")).orElse(null),
            blockBytes(queue, "logical_block_size"),
            blockBytes(queue, "physical_block_size"),
            BlockDevice.counters(counting).map(c -> c.flushes().isPresent()).orElse(null));
    return new BlockDevice(
        recorded,
        kind,
        detail,
        KernelFiles.number(queue.resolve("nr_requests")),
        KernelFiles.number(queue.resolve("discard_max_bytes")).map(bytes -> bytes > 0),
        volatileCache(folder, kind, recorded),
        repair(folder),
        List.of(),
        counting);
  }

  /**
   * Asks the driver, because a write to {@code queue/write_cache} changes only the kernel's view.
   * The NVMe driver offers FUA only with a volatile cache. A loop device has the page cache.
   */
  private static Optional<Boolean> volatileCache(Path folder, String kind, Device recorded) {
    return switch (kind) {
      case "loop" -> Optional.of(true);
      case "nvme" -> Optional.ofNullable(recorded.fua());
      default ->
          Stream.concat(Stream.of(folder), KernelFiles.entries(folder.resolve("device/scsi_disk")))
              .flatMap(driver -> KernelFiles.text(driver.resolve("cache_type")).stream())
              .map(type -> type.startsWith("write back"))
              .reduce(Boolean::logicalOr);
    };
  }

  private static Optional<String> repair(Path folder) {
    String degraded =
        KernelFiles.number(folder.resolve("md/degraded")).orElse(0L) > 0 ? "degraded" : null;
    String action =
        KernelFiles.text(folder.resolve("md/sync_action"))
            .filter(it -> !it.matches("idle|frozen"))
            .map(it -> it.equals("recover") ? "rebuilding" : "running a " + it)
            .orElse(null);
    return Optional.of(Phrases.joined(" and ", degraded, action)).filter(it -> !it.isEmpty());
  }

  /** Returns the text of the first of these files that exists; null if none does. */
  private static String text(Path folder, String... names) {
    return Stream.of(names)
        .flatMap(name -> KernelFiles.text(folder.resolve(name)).stream())
        .findFirst()
        .orElse(null);
  }

  private static Integer blockBytes(Path queue, String name) {
    return KernelFiles.number(queue.resolve(name)).map(Math::toIntExact).orElse(null);
  }

  private static String kind(Path folder, String name) {
    if (Files.exists(folder.resolve("partition"))) {
      return "partition";
    }
    return Stream.of(KINDS.split(" ", -1))
        .map(pair -> pair.split("=", -1))
        .filter(pair -> name.startsWith(pair[0]))
        .map(pair -> pair[1])
        .findFirst()
        .orElse("other");
  }

  /**
   * The type of a dm device is its uuid up to the first dash; the rest would identify the machine.
   */
  private static Optional<String> detail(Path folder) {
    return KernelFiles.text(folder.resolve("dm/uuid"))
        .map(uuid -> uuid.substring(0, Math.max(0, uuid.indexOf('-'))).toLowerCase(Locale.ROOT))
        .or(() -> KernelFiles.text(folder.resolve("md/level")));
  }

  /** {@code none [mq-deadline] kyber} means mq-deadline. */
  private static String chosen(String schedulers) {
    int from = schedulers.indexOf('[');
    int to = schedulers.indexOf(']');
    return from >= 0 && to > from ? schedulers.substring(from + 1, to) : schedulers;
  }
}
