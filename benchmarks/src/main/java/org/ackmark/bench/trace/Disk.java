package org.ackmark.bench.trace;

import org.ackmark.bench.machine.SyncPath;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;

/**
 * The file system or raw block device that a traced program writes to. Immutable.
 *
 * @param name the kernel's name for the device or, if there is no such name, the file system type
 *     and device number
 * @param fileSystem the file system type; null for a raw block device
 * @param memory whether the file system stores its files only in memory
 * @param dropped the layer that drops its syncs; null if none is known to
 * @param unproven why its syncs can't be followed to a disk; null if they can
 */
public record Disk(String name, String fileSystem, boolean memory, String dropped, Gap unproven) {
  static final Disk MEMFD = new Disk("memfd", "tmpfs", true, null, null);

  static Disk of(String name, String fileSystem, boolean memory, SyncPath path) {
    return switch (path.verdict()) {
      case Verdict.Passed _ -> new Disk(name, fileSystem, memory, null, null);
      case Verdict.Failed(String layer) -> new Disk(name, fileSystem, memory, layer, null);
      case Verdict.NotJudged(Gap gap) -> new Disk(name, fileSystem, memory, null, gap);
    };
  }
}
