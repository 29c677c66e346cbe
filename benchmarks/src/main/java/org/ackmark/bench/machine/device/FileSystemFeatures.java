package org.ackmark.bench.machine.device;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The mkfs options that reproduce the features of an existing file system, parsed from the output
 * of a tool such as {@code dumpe2fs}.
 *
 * @param differences the features that cannot be reproduced on a small, single-device test image
 */
record FileSystemFeatures(List<String> makeOptions, List<String> differences) {
  /**
   * Features of ext4 that are not copied: they depend on its state or size, or no log uses them.
   */
  private static final Set<String> NOT_COPIED =
      Set.of("needs_recovery", "orphan_present", "has_journal", "mmp", "journal_dev");

  /** Features of xfs, grouped like the options of mkfs.xfs. */
  private static final Set<String> XFS_METADATA =
      Set.of("crc", "finobt", "rmapbt", "reflink", "bigtime", "inobtcount");

  private static final Set<String> XFS_INODES = Set.of("sparse", "nrext64", "exchange");

  private static final Pattern ASSIGNMENT = Pattern.compile("([\\w-]+)=(\\d+)");

  /** Parses the output of {@code dumpe2fs -h}. */
  static FileSystemFeatures ext4(String output) {
    Set<String> features =
        Arrays.stream(field(output, "Filesystem features").orElse("").split(" +", -1))
            .collect(Collectors.toSet());
    List<String> differences = new ArrayList<>();
    if (!features.contains("has_journal")) {
      differences.add(
          "the lack of a journal, because a crash could destroy a test image without one");
    }
    if (field(output, "Journal device").isPresent()) {
      differences.add("the external journal device");
    }
    String made =
        Stream.concat(Stream.of("none", "has_journal"), features.stream().sorted())
            .filter(f -> f.equals("has_journal") || !NOT_COPIED.contains(f))
            .distinct()
            .collect(Collectors.joining(","));
    List<String> options = new ArrayList<>(List.of("-O", made));
    field(output, "Block size").ifPresent(size -> options.addAll(List.of("-b", size)));
    field(output, "Inode size").ifPresent(size -> options.addAll(List.of("-I", size)));
    return new FileSystemFeatures(options, differences);
  }

  /** Parses the output of {@code xfs_info}. */
  static FileSystemFeatures xfs(String output) {
    List<String> options = new ArrayList<>();
    options.addAll(List.of("-m", assignments(output, XFS_METADATA)));
    options.addAll(List.of("-i", assignments(output, XFS_INODES)));
    first(output, "isize=(\\d+)").ifPresent(s -> options.addAll(List.of("-i", "size=" + s)));
    first(output, "data .*bsize=(\\d+)").ifPresent(s -> options.addAll(List.of("-b", "size=" + s)));
    List<String> differences = new ArrayList<>();
    if (first(output, "log +=(external)").isPresent()) {
      differences.add("the external journal device");
    }
    return new FileSystemFeatures(options, differences);
  }

  /**
   * Parses the output of {@code btrfs inspect-internal dump-super} and {@code btrfs filesystem df}.
   */
  static FileSystemFeatures btrfs(String superblock, String profiles) {
    List<String> options = new ArrayList<>();
    first(superblock, "nodesize\\s+(\\d+)").ifPresent(s -> options.addAll(List.of("-n", s)));
    first(superblock, "csum_type\\s+\\d+ \\((\\w+)")
        .ifPresent(s -> options.addAll(List.of("--csum", s)));
    options.addAll(List.of("-O", (superblock.contains("NO_HOLES") ? "" : "^") + "no-holes"));
    if (superblock.contains("MIXED_GROUPS")) {
      options.add("--mixed");
    } else {
      String metadata = first(profiles, "Metadata, (\\w+)").orElse("single");
      options.addAll(List.of("-m", metadata.equals("DUP") ? "dup" : "single"));
    }
    List<String> differences = new ArrayList<>();
    first(profiles, "(RAID\\w+)")
        .ifPresent(raid -> differences.add(raid + " over several devices"));
    return new FileSystemFeatures(options, differences);
  }

  private static String assignments(String output, Set<String> names) {
    return ASSIGNMENT
        .matcher(output)
        .results()
        .filter(m -> names.contains(m.group(1)))
        .map(MatchResult::group)
        .collect(Collectors.joining(","));
  }

  private static Optional<String> field(String output, String name) {
    return first(output, "(?m)^" + name + ":\\s+(.+)$").map(String::strip);
  }

  private static Optional<String> first(String output, String pattern) {
    Matcher m = Pattern.compile(pattern).matcher(output);
    return m.find() ? Optional.of(m.group(1)) : Optional.empty();
  }
}
