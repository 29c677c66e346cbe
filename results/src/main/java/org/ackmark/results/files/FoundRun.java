package org.ackmark.results.files;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The folder of a run, found in a folder or an archive that the user named.
 *
 * @param name the original name of the run's folder, even if its files were unpacked elsewhere
 * @param within its path in what was named, with slashes; empty if it is that itself
 * @param folder the location of its files
 */
public record FoundRun(String name, String within, Path folder) {
  /** Returns whether the folder holds a run, even an incomplete one. */
  static boolean isRun(Path folder) {
    return Files.exists(folder.resolve(RunDirectory.RUN))
        || Files.exists(folder.resolve(RunDirectory.OBSERVATIONS));
  }
}
