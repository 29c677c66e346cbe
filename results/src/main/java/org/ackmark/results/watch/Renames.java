package org.ackmark.results.watch;

import org.ackmark.results.Checks;

/**
 * The renames from one family of names to another. Immutable.
 *
 * @param from the former name without its folder, such as {@code temp-*.rdb}
 * @param to the new name, with its folder
 * @param fileUnsynced renames of a file that had unsynced data: after a loss of power the new name
 *     may have an empty or torn file
 * @param folderUnsynced renames whose folder was not synced until the watch ended: a loss of power
 *     may bring the old file back. Those of the last second of a running program are not counted
 */
public record Renames(String from, String to, long count, long fileUnsynced, long folderUnsynced) {
  public Renames {
    Checks.present("from", from);
    Checks.present("to", to);
  }
}
