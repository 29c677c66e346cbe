package org.ackmark.results.judge.watch;

import org.ackmark.results.model.Checks;

/**
 * Counts how often a traced program renamed files from one name pattern to another. Also counts the
 * renames for which the program did not sync the file or its directory. Immutable.
 *
 * @param from the former name without its directory, such as {@code temp-*.rdb}
 * @param to the new name, with its directory
 * @param fileUnsynced renames of a file that had unsynced data: after a power loss the new name may
 *     have an empty or torn file
 * @param folderUnsynced renames whose directory was still unsynced when tracing ended: a power loss
 *     may bring the old file back. If the program was still running, renames in the last second are
 *     not counted
 */
public record Renames(String from, String to, long count, long fileUnsynced, long folderUnsynced) {
  public Renames {
    Checks.present("from", from);
    Checks.present("to", to);
  }
}
