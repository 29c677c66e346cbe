package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.process.ToolException;

/** The journalling file systems for crash tests, and how to create them. */
public enum FileSystemType {
  /**
   * Uses blocks of 4 KiB, as on any large disk. mkfs initializes the tables, so that no kernel
   * thread does it during the test.
   */
  EXT4("e2fsprogs", 64, "", "-F -b 4096 -E nodiscard,lazy_itable_init=0,lazy_journal_init=0"),

  /**
   * Uses a small journal, which mounts faster. Needs {@code nouuid}, because a copy of a mounted
   * file system has the same UUID.
   */
  XFS("xfsprogs", 64, "nouuid", "-f -K -l size=8m"),

  /** btrfs stores metadata twice, which takes much space: 128 MiB are full after 20 MiB of data. */
  BTRFS("btrfs-progs", 256, "nodiscard", "-f -K");

  /**
   * mkfs.xfs refuses sizes below 300 MiB as too slow, unless these variables of the kernel's test
   * suite are set.
   */
  private static final Map<String, String> AS_TEST =
      Map.of("TEST_DIR", "/", "TEST_DEV", "/", "QA_CHECK_FS", "1");

  /**
   * For features that need a larger journal, as the defaults do since xfsprogs 6.5. The size that
   * mkfs would choose can be below the kernel's minimum.
   */
  private static final String XFS_LARGER_JOURNAL = "-f -K -d agcount=2 -l size=20m";

  private final String tools;
  private final int smallMib;
  private final String needed;
  private final String makeOptions;

  FileSystemType(String tools, int smallMib, String needed, String makeOptions) {
    this.tools = tools;
    this.smallMib = smallMib;
    this.needed = needed;
    this.makeOptions = makeOptions;
  }

  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the type with that {@link #text}; empty if it is not supported. */
  public static Optional<FileSystemType> named(String text) {
    return Arrays.stream(values()).filter(t -> t.text().equals(text)).findFirst();
  }

  /** Returns the size of the smallest useful image, which is the fastest to mount. */
  public long smallBytes() {
    return (long) smallMib << 20;
  }

  /**
   * Creates an empty file system on a device or an image file, with {@code mkfs}.
   *
   * @param more further arguments for mkfs, usually none
   */
  public void make(Path device, List<String> more) throws IOException {
    try {
      make(device, makeOptions, more);
    } catch (ToolException e) {
      if (this != XFS || e.reason() != ToolException.Reason.EXIT_CODE) {
        throw e;
      }
      make(device, XFS_LARGER_JOURNAL, more);
    }
  }

  private void make(Path device, String options, List<String> more) throws IOException {
    List<String> command = new ArrayList<>(List.of(program(), "-q"));
    command.addAll(List.of(options.split(" ")));
    command.addAll(more);
    command.add(device.toString());
    AdminTools.run(command, AS_TEST);
  }

  /** Returns whether its own checker finds damage on an unmounted device. Changes nothing. */
  public boolean isDamaged(Path device) throws IOException {
    String checker =
        switch (this) {
          case EXT4 -> "e2fsck -f -n";
          case XFS -> "xfs_repair -n";
          case BTRFS -> "btrfs check --readonly";
        };
    List<String> command = new ArrayList<>(List.of(checker.split(" ")));
    command.add(device.toString());
    try {
      AdminTools.run(command, AS_TEST);
      return false;
    } catch (ToolException e) {
      if (e.reason() != ToolException.Reason.EXIT_CODE) {
        throw e;
      }
      return true;
    }
  }

  String program() {
    return "mkfs." + text();
  }

  /** Returns the package that contains the program in most distributions. */
  String tools() {
    return tools;
  }

  /**
   * Returns {@code options} and those that are needed to mount a crash image, or to do it quickly.
   */
  String withNeeded(String options) {
    return options.isEmpty() || needed.isEmpty() ? options + needed : needed + "," + options;
  }
}
