package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;

/**
 * The layers that a sync passes on its way to the disks, as the kernel describes them. Finding them
 * writes nothing and needs no privileges. Immutable.
 *
 * @param layers the layers from the top, such as {@code overlay on ext4 on vda}
 * @param devices the topmost block devices, each with those below it, even if syncs are dropped
 * @param disks the devices at the bottom that count the requests
 * @param dropped the layer that drops syncs, and the remedy
 * @param lost the layer below which nothing is known, and the remedy
 */
public record SyncPath(
    String layers,
    List<BlockDevice> devices,
    List<BlockDevice> disks,
    Optional<Gap> dropped,
    Optional<Gap> lost) {
  static final String USE_A_DISK = "choose a directory on a local disk";

  private enum Needed implements Evidence {
    EVERY_LAYER,
    A_DISK
  }

  /** Follows a sync from a directory of this process, which need not exist. */
  public static SyncPath of(Path directory) {
    return of(directory, KernelFiles.live());
  }

  public static SyncPath of(Path directory, KernelFiles files) {
    return MountTable.read(files)
        .holding(directory)
        .map(mount -> of(mount, files))
        .orElseGet(() ->
            lostAt(
                "an unknown file system",
                "the directory's mount is not listed",
                "use Linux, with /proc mounted"));
  }

  /** Follows a sync from a mount of this process. */
  public static SyncPath of(Mount mount, KernelFiles files) {
    return of(mount, files.proc().resolve("self"), files);
  }

  /**
   * Follows a sync from a mount of any process.
   *
   * @param process the directory of that process, such as {@code /proc/123}
   */
  public static SyncPath of(Mount mount, Path process, KernelFiles files) {
    return new MountLayers(files, process, 0).follow(mount);
  }

  /** Fails if a layer drops syncs, and passes if all layers are known and end at disks. */
  public Verdict verdict() {
    if (dropped.isPresent()) {
      return new Verdict.Failed(dropped.get().reason());
    }
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case EVERY_LAYER -> lost;
              case A_DISK -> Gap.unless(!disks.isEmpty(), layers + " has no disk", USE_A_DISK);
            },
        "no layer of " + layers + " drops syncs");
  }

  /** Returns whether the layers show neither a disk nor that syncs are dropped. */
  public boolean isHidden() {
    return disks.isEmpty() && dropped.isEmpty();
  }

  SyncPath on(List<BlockDevice> topmost) {
    return new SyncPath(layers, topmost, disks, dropped, lost);
  }

  static SyncPath endingAt(BlockDevice disk) {
    return new SyncPath(disk.name(), List.of(), List.of(disk), Optional.empty(), Optional.empty());
  }

  static SyncPath droppedBy(String layer, String reason, String remedy) {
    return new SyncPath(
        layer, List.of(), List.of(), Optional.of(new Gap(reason, remedy)), Optional.empty());
  }

  static SyncPath lostAt(String layer, String reason, String remedy) {
    return new SyncPath(
        layer, List.of(), List.of(), Optional.empty(), Optional.of(new Gap(reason, remedy)));
  }

  /** Returns the path through a layer whose data may lie on any of its members. */
  static SyncPath through(String layer, List<SyncPath> members) {
    return new SyncPath(
        members.stream()
            .map(SyncPath::layers)
            .collect(Collectors.joining(" + ", layer + " on ", "")),
        members.stream().flatMap(member -> member.devices.stream()).distinct().toList(),
        members.stream().flatMap(member -> member.disks.stream()).distinct().toList(),
        first(members.stream().map(SyncPath::dropped)),
        first(members.stream().map(SyncPath::lost)));
  }

  private static Optional<Gap> first(Stream<Optional<Gap>> gaps) {
    return gaps.flatMap(Optional::stream).findFirst();
  }
}
