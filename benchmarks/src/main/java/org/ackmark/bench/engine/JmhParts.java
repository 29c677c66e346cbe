package org.ackmark.bench.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.jmh.JmhResults;

/**
 * Collects the JMH result files of individual measurements, and merges them into one file for other
 * tools. An interrupted run keeps the individual files so that it can be resumed.
 *
 * <p>JMH itself writes into a private temporary directory, because it repeats all arguments of the
 * JVM.
 */
public final class JmhParts implements AutoCloseable {
  private static final String FOLDER = "parts";
  private static final String DONE = ".json";

  private final RunDirectory results;
  private final Path folder;
  private final Path unredacted;
  private boolean discarded;

  public JmhParts(RunDirectory results) throws IOException {
    this.results = results;
    this.folder = Files.createDirectories(results.file(FOLDER));
    this.unredacted =
        Files.createTempDirectory("ackmark-parts-" + ProcessHandle.current().pid() + "-");
  }

  /** Returns a file for JMH to write, which {@link #close} deletes. */
  Path file(String name) {
    return unredacted.resolve(name);
  }

  /** Stores a complete file, so that it is joined with the others. Durable on return. */
  void done(Path file, String name) {
    results.write(FOLDER + "/" + name + DONE, JmhResults.read(file));
  }

  /** Lets {@link #close} delete the parts. Call it when the run is complete. */
  public void discard() {
    discarded = true;
  }

  /** Joins the parts in the order in which they were written. */
  @Override
  public void close() throws IOException {
    DirectoryTrees.delete(unredacted);
    List<Path> parts =
        DirectoryTrees.entries(folder).stream()
            .filter(file -> file.toString().endsWith(DONE))
            .sorted(Comparator.comparingLong(file -> file.toFile().lastModified()))
            .toList();
    if (!parts.isEmpty()) {
      results.writeJmh(parts);
    }
    if (discarded) { // all at once, because a resumed run would join those that a kill has left
      DirectoryTrees.delete(Files.move(folder, results.file(".ackmark-parts")));
    }
  }
}
