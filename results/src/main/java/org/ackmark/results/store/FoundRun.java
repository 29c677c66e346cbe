package org.ackmark.results.store;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A benchmark run found in a user-supplied directory or archive.
 *
 * @param name the original name of the run's directory, even if its files were unpacked elsewhere
 * @param within its path relative to the user-supplied path, with slashes; empty if they are the
 *     same
 * @param folder the location of its files
 */
public record FoundRun(String name, String within, Path folder) {
  /** Returns whether the directory holds a run, even an incomplete one. */
  static boolean isRun(Path folder) {
    return RunDirectory.isRun(folder) || Files.exists(folder.resolve(RunDirectory.OBSERVATIONS));
  }
}
