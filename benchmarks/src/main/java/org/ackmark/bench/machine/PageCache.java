package org.ackmark.bench.machine;

import java.io.File;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.process.DirectoryTrees;

/**
 * Drops files from the kernel's page cache, as a reboot would, or starts their write-back. Does not
 * require root privileges. Thread-safe.
 */
public final class PageCache {
  /** These live in memory, or have a cache of their own that mincore(2) does not see. */
  private static final Set<String> ALWAYS_CACHED = Set.of("tmpfs", "ramfs", "zfs");

  /** A smaller file may be a lock, which opening and closing it would release. */
  private static final long LARGE_BYTES = 1 << 20;

  private static final Optional<CacheCalls> CALLS = CacheCalls.link();

  private PageCache() {}

  /**
   * Starts to write the dirty pages of a file. Makes nothing durable, and blocks only while the
   * device's queue is full.
   *
   * @throws IOException if the call failed, or can't be made without foreign functions
   */
  public static void startWriteBack(Path file) throws IOException {
    if (CALLS.isEmpty() || !CALLS.get().startWriteBack(file)) {
      throw new IOException(
          "sync_file_range " + file + (CALLS.isEmpty() ? " can't be called here" : " failed"));
    }
  }

  /**
   * Asks the kernel to drop the clean pages of the large files in and below a directory, which a
   * running log may rename meanwhile. Syncs nothing.
   */
  public static void dropClean(Path folder) {
    for (File entry : Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])) {
      if (entry.isDirectory()) {
        dropClean(entry.toPath());
      } else if (entry.length() >= LARGE_BYTES) {
        CALLS.ifPresent(calls -> calls.drop(entry.toPath()));
      }
    }
  }

  /**
   * Syncs all files in and below a directory, and drops their data from the page cache. Blocks
   * meanwhile. Metadata and the caches of a device or hypervisor stay as they are.
   *
   * @return whether no page of them is cached any more; false on tmpfs and ZFS, for pages that a
   *     process has mapped, and without foreign functions
   * @throws IOException if a file can't be opened or synced
   */
  public static boolean evict(Path folder) throws IOException {
    Path real = folder.toRealPath(); // a walk does not follow a link
    DirectoryTrees.sync(real, true); // the kernel does not drop dirty pages
    if (CALLS.isEmpty()) {
      return false;
    }
    boolean gone = !ALWAYS_CACHED.contains(MeasuredDirectory.of(real).fileSystem());
    for (Path file : DirectoryTrees.files(real, LinkOption.NOFOLLOW_LINKS)) {
      CALLS.get().drop(file);
      gone &= !CALLS.get().mayBeCached(file);
    }
    return gone;
  }
}
