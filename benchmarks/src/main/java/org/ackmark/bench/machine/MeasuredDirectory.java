package org.ackmark.bench.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.model.environment.Device;

/**
 * Describes the benchmark's data directory, its file system and the underlying block devices.
 *
 * @param mount the mount that contains the directory; absent if the kernel does not report the
 *     mount
 * @param devices the topmost block devices below it, which are several for a pool; none if hidden
 * @param options the effective mount options, including ext4 superblock defaults that the mount
 *     table omits
 * @param journal whether ext4 keeps a journal; absent for other file systems
 */
public record MeasuredDirectory(
    Path path,
    Optional<Mount> mount,
    List<BlockDevice> devices,
    List<String> options,
    Optional<Boolean> journal,
    Optional<Long> totalBytes,
    Optional<Long> freeBytes) {
  /** The fastest devices need 8 µs; only persistent memory needs less. */
  private static final long MIN_SYNC_NS = 4_000;

  /** Examines a directory of this machine, which need not exist. */
  public static MeasuredDirectory of(Path path) {
    return of(path, KernelFiles.live());
  }

  /** Examines a directory, which need not exist. */
  public static MeasuredDirectory of(Path path, KernelFiles files) {
    Optional<Mount> mount = MountTable.read(files).holding(path);
    List<BlockDevice> devices = mount.map(it -> SyncPath.of(it, files).devices()).orElse(List.of());
    boolean known = path.toFile().getTotalSpace() > 0;
    return new MeasuredDirectory(
        path,
        mount,
        devices,
        options(mount, devices, files),
        journal(mount, devices, files),
        known ? Optional.of(path.toFile().getTotalSpace()) : Optional.empty(),
        known ? Optional.of(path.toFile().getUsableSpace()) : Optional.empty());
  }

  /**
   * Returns an identifier made of the devices below a directory and this machine's boot ID. Two
   * directories, possibly on two hosts, share a device if their identifiers are equal.
   */
  public static String deviceIdentity(Path directory) {
    KernelFiles files = KernelFiles.live();
    String boot = files.proc("sys/kernel/random/boot_id").orElse("an unknown boot");
    return of(directory, files).disks().stream()
        .map(BlockDevice::name)
        .sorted()
        .collect(Collectors.joining(",", boot.strip() + " ", ""));
  }

  /**
   * Checks that {@code bytes} can be written here, by creating and deleting a file.
   *
   * @throws DirectoryException if they can't
   */
  public void requireWritable(long bytes) throws DirectoryException {
    UsableDirectory.check(path, bytes);
  }

  /** Returns the file system's type, or {@code unknown}. */
  public String fileSystem() {
    return mount.map(Mount::type).orElse("unknown");
  }

  /** Returns the disks at the bottom of the device stack; none if unknown. */
  public List<BlockDevice> disks() {
    return devices.stream().flatMap(BlockDevice::disks).distinct().toList();
  }

  /** Returns all devices below it, each before those on which it lies. */
  public Stream<BlockDevice> chain() {
    return devices.stream().flatMap(BlockDevice::chain);
  }

  /** Describes the devices, such as {@code md0 (raid1) on sda + sdb}; empty if they are hidden. */
  public Optional<String> describeDevices() {
    return devices.stream().map(BlockDevice::describe).reduce((one, next) -> one + " + " + next);
  }

  /** Returns the devices that count the flushes of the disks; none if unknown. */
  public List<BlockDevice> countingFlushes() {
    return devices.stream().flatMap(BlockDevice::countingFlushes).distinct().toList();
  }

  /**
   * Returns {@code write back} if a disk reports a volatile cache, {@code write through} if none
   * does; absent if a disk does not report it.
   */
  public Optional<String> writeCache() {
    List<String> reported =
        disks().stream().flatMap(d -> Stream.ofNullable(d.recorded().writeCache())).toList();
    if (reported.isEmpty() || reported.size() < disks().size()) {
      return Optional.empty();
    }
    return reported.stream()
        .filter(c -> !c.equals("write through"))
        .findFirst()
        .or(() -> reported.stream().findFirst());
  }

  /**
   * Returns the flushes of the disks since boot, by all processes; empty if a disk counts none.
   * Flushes prove that syncs reach the device.
   */
  public OptionalLong flushes() {
    return flushes(countingFlushes());
  }

  private static OptionalLong flushes(List<BlockDevice> counting) {
    return BlockDevice.sum(counting)
        .flatMap(DeviceCounters::flushes)
        .map(OptionalLong::of)
        .orElse(OptionalLong.empty());
  }

  /**
   * Returns the mean flushes since boot of the disks that have a volatile cache; empty if one
   * counts none. A RAID passes a flush to all its members, so only this number compares with a
   * log's syncs.
   */
  public OptionalLong flushesPerDisk() {
    List<BlockDevice> flushed =
        countingFlushes().stream().filter(each -> !each.isWriteThrough()).toList();
    return flushed.isEmpty()
        ? flushes()
        : flushes(flushed).stream().map(sum -> sum / flushed.size()).findFirst();
  }

  /**
   * Returns the {@linkplain #flushesPerDisk flushes per disk} if they show whether a log syncs.
   * They do not on a disk without a volatile cache, because the kernel sends it no flushes.
   */
  public OptionalLong syncFlushes() {
    return isWriteThrough() ? OptionalLong.empty() : flushesPerDisk();
  }

  /** Returns the write requests to the device since boot; empty if it counts none. */
  public Optional<Long> writes() {
    return BlockDevice.sum(devices).map(DeviceCounters::writes);
  }

  /** Returns whether all disks report that they have no volatile cache. */
  public boolean isWriteThrough() {
    return writeCache().equals(Optional.of("write through"));
  }

  /**
   * Returns whether a write-and-sync latency is too low for this hardware, which means that some
   * layer ignores syncs.
   */
  public boolean isImplausiblyFast(double syncNs) {
    return syncNs < MIN_SYNC_NS && disks().stream().noneMatch(disk -> disk.kind().equals("pmem"));
  }

  /**
   * Syncs every file in the directories, then waits until the disks have finished earlier writes,
   * for at most a second.
   */
  public void settle(Collection<Path> folders) throws IOException, InterruptedException {
    for (Path folder : folders) {
      DirectoryTrees.sync(folder, true);
    }
    SettledDisk.awaitIdle(disks());
  }

  /** Returns one line with file system, devices, and properties of the first disk. */
  public String describe() {
    return fileSystem()
        + (journal.equals(Optional.of(false)) ? " without journal" : "")
        + " on "
        + describeDevices().orElse("an unknown device")
        + disks().stream().findFirst().map(MeasuredDirectory::describe).orElse("");
  }

  private static String describe(BlockDevice disk) {
    Device recorded = disk.recorded();
    return " (%s)  write_cache=%s  fua=%s  scheduler=%s"
        .formatted(
            Objects.requireNonNullElse(recorded.model(), disk.kind()),
            Objects.requireNonNullElse(recorded.writeCache(), "unknown"),
            recorded.fua() == null ? "unknown" : recorded.fua() ? "1" : "0",
            Objects.requireNonNullElse(recorded.scheduler(), "unknown"));
  }

  private static List<String> options(
      Optional<Mount> mount, List<BlockDevice> devices, KernelFiles files) {
    Stream<String> inForce =
        devices.stream()
            .map(d -> files.proc().resolve("fs/ext4").resolve(d.name()).resolve("options"))
            .flatMap(file -> KernelFiles.lines(file).stream());
    return Stream.concat(mount.stream().flatMap(m -> m.options().stream()), inForce)
        .distinct()
        .toList();
  }

  private static Optional<Boolean> journal(
      Optional<Mount> mount, List<BlockDevice> devices, KernelFiles files) {
    return mount
        .filter(m -> m.type().equals("ext4"))
        .flatMap(_ -> devices.stream().findFirst())
        .flatMap(d -> files.sys("fs/ext4/" + d.name() + "/journal_task"))
        .map(task -> !task.equals("<none>"));
  }
}
