package org.ackmark.results.judge.watch;

import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Checks;

/**
 * A file system, or a block device, that a watched program wrote to. Immutable.
 *
 * @param name the kernel's name of its device, such as {@code nvme0n1p2}, or else its number
 * @param fileSystem its type, such as {@code ext4}; absent if it has none or it is not known
 * @param memory whether it keeps its files only in memory, so that no sync makes them durable
 * @param syncingNs the time in which the program waited for at least one sync on it
 * @param syncsDropped which layer drops its syncs, as a clause; absent if none is known to
 * @param syncsUnproven why its syncs could not be followed to a durable device; absent if they
 *     could, or were not followed
 */
public record WatchedDisk(
    String name,
    String fileSystem,
    boolean memory,
    long syncingNs,
    String syncsDropped,
    Gap syncsUnproven) {
  public WatchedDisk {
    Checks.present("name", name);
  }
}
