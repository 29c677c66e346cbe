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
 * The features of a file system as reported by its own tool, as options of its mkfs.
 *
 * @param differences features that a small image on one device can't have
 */
record FileSystemFeatures(List<String> makeOptions, List<String> differences) {
  /** Of ext4: of its state, of its size, or of what a log doesn't use. */
  private static final Set<String> NOT_MADE =
      Set.of("needs_recovery", "orphan_present", "has_journal", "mmp", "journal_dev");

  /** Of xfs, by the sections of mkfs. */
  private static final Set<String> XFS_METADATA =
      Set.of("crc", "finobt", "rmapbt", "reflink", "bigtime", "inobtcount");

  private static final Set<String> XFS_INODES = Set.of("sparse", "nrext64", "exchange");

  private static final Pattern ASSIGNMENT = Pattern.compile("([\\w-]+)=(\\d+)");

  /** From {@code dumpe2fs -h}. */
  static FileSystemFeatures ext4(String told) {
    Set<String> features =
        Arrays.stream(field(told, "Filesystem features").orElse("").split(" +", -1))
            .collect(Collectors.toSet());
    List<String> differences = new ArrayList<>();
    if (!features.contains("has_journal")) {
      differences.add("no journal: the image has one, as a crash can end a file system without");
    }
    if (field(told, "Journal device").isPresent()) {
      differences.add("a journal on a device of its own");
    }
    String made =
        Stream.concat(Stream.of("none", "has_journal"), features.stream().sorted())
            .filter(f -> f.equals("has_journal") || !NOT_MADE.contains(f))
            .distinct()
            .collect(Collectors.joining(","));
    List<String> options = new ArrayList<>(List.of("-O", made));
    field(told, "Block size").ifPresent(size -> options.addAll(List.of("-b", size)));
    field(told, "Inode size").ifPresent(size -> options.addAll(List.of("-I", size)));
    return new FileSystemFeatures(options, differences);
  }

  /** From {@code xfs_info}. */
  static FileSystemFeatures xfs(String told) {
    List<String> options = new ArrayList<>();
    options.addAll(List.of("-m", assignments(told, XFS_METADATA)));
    options.addAll(List.of("-i", assignments(told, XFS_INODES)));
    first(told, "isize=(\\d+)").ifPresent(s -> options.addAll(List.of("-i", "size=" + s)));
    first(told, "data .*bsize=(\\d+)").ifPresent(s -> options.addAll(List.of("-b", "size=" + s)));
    List<String> differences = new ArrayList<>();
    if (first(told, "log +=(external)").isPresent()) {
      differences.add("a journal on a device of its own");
    }
    return new FileSystemFeatures(options, differences);
  }

  /** From {@code btrfs inspect-internal dump-super} and {@code btrfs filesystem df}. */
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

  private static String assignments(String told, Set<String> names) {
    return ASSIGNMENT
        .matcher(told)
        .results()
        .filter(m -> names.contains(m.group(1)))
        .map(MatchResult::group)
        .collect(Collectors.joining(","));
  }

  private static Optional<String> field(String told, String name) {
    return first(told, "(?m)^" + name + ":\\s+(.+)$").map(String::strip);
  }

  private static Optional<String> first(String told, String pattern) {
    Matcher m = Pattern.compile(pattern).matcher(told);
    return m.find() ? Optional.of(m.group(1)) : Optional.empty();
  }
}
