package org.ackmark.bench.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.files.RunDirectory;

/**
 * Collects the JMH result files of individual measurements, and merges them into one file for other
 * tools. An interrupted run keeps the individual files so that it can be resumed.
 */
final class JmhParts implements AutoCloseable {
  private static final String DONE = ".json";

  private final RunDirectory results;
  private final Path folder;
  private boolean discarded;

  JmhParts(RunDirectory results) throws IOException {
    this.results = results;
    this.folder = Files.createDirectories(results.file("parts"));
  }

  Path file(String name) {
    return folder.resolve(name);
  }

  /** Marks a file as complete, so that it is joined with the others. */
  void done(Path file, String name) throws IOException {
    Files.move(file, folder.resolve(name + DONE), StandardCopyOption.REPLACE_EXISTING);
  }

  /** Lets {@link #close} delete the parts. Call it when the run is complete. */
  void discard() {
    discarded = true;
  }

  /** Joins the parts in the order in which they were written. */
  @Override
  public void close() throws IOException {
    List<Path> parts =
        DirectoryTrees.entries(folder).stream()
            .filter(file -> file.toString().endsWith(DONE))
            .sorted(Comparator.comparingLong(file -> file.toFile().lastModified()))
            .toList();
    if (!parts.isEmpty()) {
      results.writeJmh(parts);
    }
    if (discarded) {
      DirectoryTrees.delete(folder);
    }
  }
}
