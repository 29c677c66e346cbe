package org.ackmark.bench.machine.device;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FileSystemFeaturesIT {
  @TempDir private Path work;

  @Test
  void shouldReportThatExt4HadNoJournal() {
    FileSystemFeatures features =
        FileSystemFeatures.ext4(
            "Filesystem features:      extent needs_recovery\nInode size:    128\n");
    assertEquals(List.of("-O", "none,has_journal,extent", "-I", "128"), features.makeOptions());
    assertEquals(1, features.differences().size());
  }

  @Test
  void shouldReportThatBtrfsWasRaid() {
    FileSystemFeatures features =
        FileSystemFeatures.btrfs("nodesize\t\t4096\n", "Metadata, RAID1: total=8.00MiB");
    assertEquals(List.of("-n", "4096", "-O", "^no-holes", "-m", "single"), features.makeOptions());
    assertEquals(List.of("RAID1 over several devices"), features.differences());
  }

  @ParameterizedTest
  @EnumSource
  void shouldMakeFileSystemWithFeaturesOfAnother(FileSystemType type) throws IOException {
    RealMounts.need(type);
    List<String> unusual =
        switch (type) {
          case EXT4 -> List.of("-O", "^metadata_csum,^64bit", "-I", "512");
          case XFS -> List.of("-m", "reflink=0,rmapbt=1");
          case BTRFS -> List.of("--csum", "xxhash", "-n", "8192");
        };
    FileSystemLike original = likeness(type, unusual, "noatime");
    assertEquals(false, original.equals(likeness(type, List.of(), "noatime")), "is unusual");
    FileSystemLike copy = likeness(type, original.makeOptions(), original.mountOptions());
    assertEquals(original.makeOptions(), copy.makeOptions());
    assertEquals(options(original), options(copy));
  }

  /** The kernel lists the same options in another order when some are given explicitly. */
  private static Set<String> options(FileSystemLike like) {
    return Set.of(like.mountOptions().split(","));
  }

  private FileSystemLike likeness(
      FileSystemType type, List<String> makeOptions, String mountOptions) throws IOException {
    try (MemoryDevice device = MemoryDevice.open("like", type.smallBytes())) {
      type.make(device.path(), makeOptions);
      try (MountedFileSystem volume =
          MountedFileSystem.mount(device.path(), work.resolve("m"), type, mountOptions)) {
        return FileSystemLike.of(volume.folder());
      }
    }
  }
}
