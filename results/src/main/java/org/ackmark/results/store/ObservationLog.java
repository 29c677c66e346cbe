package org.ackmark.results.store;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;

/**
 * Appends completed measurements to a run's {@code observations.jsonl}. Each line is synced before
 * {@link #append} returns, so a crash loses at most the line being written. Once an append has
 * failed, all further appends are refused, because lines that follow a partial line could not be
 * read. Thread-safe. Interrupting a writing thread does not close the file.
 */
public final class ObservationLog implements AutoCloseable {
  private final Path file;
  private final Redactor redactor;
  private boolean closed; // guarded by this; also set after a failure

  ObservationLog(Path file, Redactor redactor) {
    this.file = file;
    this.redactor = redactor;
  }

  public synchronized void append(Observation observation) {
    byte[] line = JsonText.line(observation, redactor).getBytes(StandardCharsets.UTF_8);
    if (closed) {
      throw new ResultsException(
          file, "cannot append because the file is closed or an earlier append failed");
    }
    closed = true;
    try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
      out.write(line);
      out.getFD().sync();
      closed = false;
    } catch (IOException e) {
      throw ResultsException.unwritable(file, e);
    }
  }

  /** Replaces all observations atomically; they are synced when this returns. */
  public synchronized void replace(List<Observation> observations) {
    StringBuilder text = new StringBuilder();
    observations.forEach(observation -> text.append(JsonText.line(observation, redactor)));
    DurableFile.replace(file, text.toString());
  }

  @Override
  public synchronized void close() {
    closed = true;
  }
}
