package org.ackmark.bench.machine;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What the kernel's counters showed during some syncs. They are read around each sync, because a
 * total would include the flushes of other processes. Immutable.
 *
 * @param path the path from the counted device downward
 * @param reached the syncs during which the device completed a flush, or a write if it gets or
 *     counts no flushes
 */
public record SyncWitness(SyncPath path, int syncs, int reached) {
  private static final int SYNCS = 40;
  private static final double MIN_SHARE = 0.9;

  /** Writes and syncs once. */
  public interface Commit {
    void run(int index) throws IOException;
  }

  private record Candidate(SyncPath path, List<BlockDevice> counting) {
    long requests() {
      return counting.stream().mapToLong(device -> SyncWitness.requests(device).orElse(0L)).sum();
    }
  }

  /**
   * Watches the disks of a path, or searches all devices if the path reaches no disk. Returns
   * nothing if the disks have no counters, or if no device clearly receives the syncs.
   */
  public static Optional<SyncWitness> of(SyncPath path, KernelFiles files, Commit commit)
      throws IOException {
    if (path.disks().isEmpty()) {
      return path.isHidden() ? search(allDevices(files), commit) : Optional.empty();
    }
    if (path.disks().stream().anyMatch(disk -> requests(disk).isEmpty())) {
      return Optional.empty();
    }
    int[] reached = new int[1];
    for (int i = 0; i < SYNCS; i++) {
      count(List.of(new Candidate(path, path.disks())), commit, i, reached);
    }
    return Optional.of(new SyncWitness(path, SYNCS, reached[0]));
  }

  public boolean confirms() {
    return reached >= MIN_SHARE * syncs;
  }

  /** A pause as long as each sync is the control: a device that others keep busy proves nothing. */
  private static Optional<SyncWitness> search(List<Candidate> candidates, Commit commit)
      throws IOException {
    int[] reached = new int[candidates.size()];
    int[] byChance = new int[candidates.size()];
    for (int i = 0; i < SYNCS; i++) {
      long syncNs = count(candidates, commit, i, reached);
      count(candidates, _ -> pause(syncNs), i, byChance);
    }
    // If several layers answer, one that drops syncs decides.
    return IntStream.range(0, candidates.size())
        .filter(i -> reached[i] >= SYNCS - 1 && byChance[i] <= SYNCS / 2)
        .mapToObj(i -> new SyncWitness(candidates.get(i).path, SYNCS, reached[i]))
        .max(Comparator.comparing(witness -> witness.path.dropped().isPresent()));
  }

  /** Adds a hit for each candidate that is active during the action, and returns its time in ns. */
  private static long count(List<Candidate> candidates, Commit action, int index, int[] hits)
      throws IOException {
    long[] before = candidates.stream().mapToLong(Candidate::requests).toArray();
    long startNs = System.nanoTime();
    action.run(index);
    long tookNs = System.nanoTime() - startNs;
    for (int i = 0; i < hits.length; i++) {
      hits[i] += candidates.get(i).requests() > before[i] ? 1 : 0;
    }
    return tookNs;
  }

  /** Spins, because a sleep would last much longer than a fast sync. */
  public static void pause(long ns) {
    long startNs = System.nanoTime();
    while (System.nanoTime() - startNs < ns) {
      Thread.onSpinWait();
    }
  }

  /** Returns the disks that a search can find. A striped volume uses more than the one it finds. */
  static List<BlockDevice> allDisks(KernelFiles files) {
    return allDevices(files).stream()
        .filter(each -> each.path.dropped().isEmpty())
        .flatMap(each -> each.counting.stream())
        .filter(disk -> requests(disk).isPresent())
        .toList();
  }

  /** Unknown layers may drop flushes, so writes prove nothing about a device with a cache. */
  private static List<Candidate> allDevices(KernelFiles files) {
    DeviceTree tree = new DeviceTree(files);
    DeviceLayers layers =
        new DeviceLayers(tree, new MountLayers(files, files.proc().resolve("self"), 0));
    return KernelFiles.names(files.sys().resolve("block")).stream()
        .flatMap(name -> tree.byName(name).stream())
        .map(at -> new Candidate(layers.follow(at, Optional.empty()), List.of(tree.describe(at))))
        .filter(each -> each.path.dropped().isPresent() || each.path.disks().equals(each.counting))
        .filter(each ->
            each.counting.stream().allMatch(d -> d.isWriteThrough() || flushes(d).isPresent()))
        .toList();
  }

  /** Persistent memory counts no flushes, and no device counts writes without {@code iostats}. */
  static Optional<Long> requests(BlockDevice device) {
    if (device.kind().equals("pmem")) {
      return Optional.empty();
    }
    return flushes(device).or(() -> writes(device));
  }

  static Optional<Long> writes(BlockDevice device) {
    return device.counters().map(DeviceCounters::writes).filter(_ -> device.hasIoStats());
  }

  private static Optional<Long> flushes(BlockDevice device) {
    return device.isWriteThrough()
        ? Optional.empty()
        : device.counters().flatMap(DeviceCounters::flushes);
  }
}
