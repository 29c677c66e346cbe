package org.ackmark.results.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.json.Redactor;

/** Gives a run that has no directory a temporary one, which is deleted when the JVM exits. */
final class TemporaryRun {
  private TemporaryRun() {}

  /**
   * Writes a run whose text is redacted already. Its environment is not written.
   *
   * @throws ResultsException if the temporary directory can't be written
   */
  static StoredRun of(StoredRun run) {
    Path folder = newFolder("ackmark-jmh-");
    folder.toFile().deleteOnExit(); // in reverse order, so after its files
    folder.resolve(RunDirectory.RUN).toFile().deleteOnExit();
    folder.resolve(RunDirectory.OBSERVATIONS).toFile().deleteOnExit();
    RunDirectory directory = RunDirectory.createAt(folder, Redactor.none());
    directory.write(run.run());
    try (ObservationLog log = directory.observationLog()) {
      log.replace(run.observations());
    }
    return new StoredRun(
        folder, run.run(), run.environment(), run.observations(), false, run.path());
  }

  static Path newFolder(String prefix) {
    try {
      return Files.createTempDirectory(prefix);
    } catch (IOException e) {
      throw ResultsException.unwritable(Path.of(System.getProperty("java.io.tmpdir")), e);
    }
  }
}
