package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.machine.BlockDevice;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;

/**
 * The mkfs and mount options for the small file system on which a crash test runs. The options
 * mimic the file system of a given directory, so that the test matches the user's setup.
 *
 * @param makeOptions the options to pass to {@link FileSystemType#make}
 * @param mountOptions the options to pass to {@link MountedFileSystem#mount}
 * @param differences the properties that could not be copied, each as a phrase for the user
 */
public record FileSystemLike(
    FileSystemType type,
    List<String> makeOptions,
    String mountOptions,
    List<String> differences,
    long sizeBytes) {

  public FileSystemLike {
    makeOptions = List.copyOf(makeOptions);
    differences = List.copyOf(differences);
  }

  public FileSystemLike(
      FileSystemType type,
      List<String> makeOptions,
      String mountOptions,
      List<String> differences) {
    this(type, makeOptions, mountOptions, differences, type.smallBytes());
  }

  public FileSystemLike ofSize(long bytes) {
    return new FileSystemLike(type, makeOptions, mountOptions, differences, bytes);
  }

  /** Returns a copy that keeps no blocks for root, so that it is full for all users at once. */
  public FileSystemLike withoutReservedBlocks() {
    List<String> options = new ArrayList<>(makeOptions);
    if (type == FileSystemType.EXT4) {
      options.addAll(List.of("-m", "0"));
    }
    return new FileSystemLike(type, options, mountOptions, differences, sizeBytes);
  }

  /** Examines the file system that holds {@code directory}, with its own tools where necessary. */
  public static FileSystemLike of(Path directory) {
    return of(MeasuredDirectory.of(directory, KernelFiles.live()));
  }

  private static FileSystemLike of(MeasuredDirectory directory) {
    List<String> differences = new ArrayList<>();
    Optional<FileSystemType> same = FileSystemType.named(directory.fileSystem());
    FileSystemType type = same.orElse(FileSystemType.EXT4);
    if (same.isEmpty()) {
      differences.add(directory.fileSystem() + ": default ext4 is used instead");
      return new FileSystemLike(type, List.of(), "", differences);
    }
    LikeOptions mount = LikeOptions.of(type, directory.options());
    if (!mount.unknown().isEmpty()) {
      differences.add("mount options " + String.join(",", mount.unknown()));
    }
    Optional<BlockDevice> device = directory.devices().stream().findFirst();
    device.ifPresent(d -> differences.addAll(stacked(d)));
    device.flatMap(FileSystemLike::fua).ifPresent(differences::add);
    return new FileSystemLike(
        type, makeOptions(type, directory, differences), mount.copied(), differences);
  }

  private static List<String> makeOptions(
      FileSystemType type, MeasuredDirectory directory, List<String> differences) {
    try {
      FileSystemFeatures features =
          switch (type) {
            case EXT4 -> FileSystemFeatures.ext4(AdminTools.run("dumpe2fs", "-h", node(directory)));
            case XFS -> FileSystemFeatures.xfs(AdminTools.run("xfs_info", point(directory)));
            case BTRFS ->
                FileSystemFeatures.btrfs(
                    AdminTools.run("btrfs", "inspect-internal", "dump-super", node(directory)),
                    AdminTools.run("btrfs", "filesystem", "df", point(directory)));
          };
      differences.addAll(features.differences());
      return features.makeOptions();
    } catch (IOException e) {
      differences.add("features of " + type.text() + ", which could not be read");
      return List.of();
    }
  }

  private static String node(MeasuredDirectory directory) throws IOException {
    return "/dev/"
        + directory.devices().stream()
            .findFirst()
            .orElseThrow(() -> new IOException("no device"))
            .name();
  }

  private static String point(MeasuredDirectory directory) {
    return directory.mount().orElseThrow().point().toString();
  }

  /**
   * Describes a disk with FUA, which persists single writes, whereas a loop device flushes its
   * whole cache.
   */
  static Optional<String> fua(BlockDevice device) {
    return device
        .disks()
        .filter(disk -> Boolean.TRUE.equals(disk.recorded().fua()))
        .findFirst()
        .map(disk ->
            "FUA support on "
                + disk.name()
                + ", which persists a write without a full cache flush");
  }

  /** Returns the layers that reorder and split writes: encryption, RAID and logical volumes. */
  private static List<String> stacked(BlockDevice device) {
    return device
        .chain()
        .filter(d -> !d.below().isEmpty() && !d.kind().equals("partition"))
        .map(d -> "underlying device " + d.name() + " (" + d.detail().orElse(d.kind()) + ")")
        .toList();
  }

  /**
   * The mount options of a file system, sorted by whether a test copies them.
   *
   * @param copied the options that affect the state after a crash, or the order of writes
   * @param unknown the options that are neither copied nor known to be irrelevant
   */
  private record LikeOptions(String copied, List<String> unknown) {
    private static final Set<String> COMMON =
        Set.of("sync", "dirsync", "noatime", "nodiratime", "relatime", "strictatime", "lazytime");

    private static final Set<String> EXT4 =
        words(
            """
            data barrier nobarrier journal_checksum nojournal_checksum journal_async_commit commit
            delalloc nodelalloc auto_da_alloc noauto_da_alloc discard nodiscard dioread_lock
            dioread_nolock nodioread_nolock data_err errors max_batch_time min_batch_time stripe
            """);

    private static final Set<String> XFS =
        Set.of("wsync", "discard", "logbufs", "logbsize", "allocsize", "largeio", "inode64");

    private static final Set<String> BTRFS =
        words(
            """
            compress compress-force nodatacow nodatasum flushoncommit notreelog barrier nobarrier
            commit discard nodiscard space_cache nospace_cache ssd nossd ssd_spread autodefrag
            max_inline
            """);

    /** Options that do not affect a crash, such as permissions and quotas. */
    private static final Set<String> IRRELEVANT =
        words(
            """
            rw nosuid nodev noexec seclabel resuid resgid user_xattr acl attr2 nouuid noquota subvol
            subvolid no_prefetch_block_bitmaps bsddf minixdf grpid nogrpid block_validity
            noblock_validity warn_on_error nowarn_on_error resv_strict i_version
            inode_readahead_blks init_itable noinit_itable max_dir_size_kb
            """);

    private static Set<String> words(String text) {
      return Set.of(text.strip().split("\\s+"));
    }

    static LikeOptions of(FileSystemType type, List<String> options) {
      Set<String> known =
          switch (type) {
            case EXT4 -> EXT4;
            case XFS -> XFS;
            case BTRFS -> BTRFS;
          };
      List<String> copied = new ArrayList<>();
      List<String> unknown = new ArrayList<>();
      for (String option : options) {
        String name = option.replaceFirst("=.*", "");
        if (Stream.of(COMMON, known).anyMatch(names -> names.contains(name))) {
          copied.add(option);
        } else if (!IRRELEVANT.contains(name)) {
          unknown.add(option);
        }
      }
      return new LikeOptions(String.join(",", copied), List.copyOf(unknown));
    }
  }
}
