package org.ackmark.bench.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.ackmark.bench.jmh.TimeSliceCoordinator;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;

/**
 * A window whose files are prepared.
 *
 * @param log the log with the options that take effect
 * @param newFiles whether files were created or deleted for it
 * @param turns null unless it takes turns with the windows of other builds
 */
public record ReadyWindow(
    Window window,
    Recording recording,
    Hosts hosts,
    Path folder,
    LogSpec log,
    boolean newFiles,
    Instant startedAt,
    Turns turns) {
  /** The socket of the time slice coordinator, and the number of JVMs that take turns at it. */
  public record Turns(Path socket, int takers) {}

  ReadyWindow taking(Turns shared) {
    return new ReadyWindow(window, recording, hosts, folder, log, newFiles, startedAt, shared);
  }

  /** Returns the time from the start of the window to its end, with the turns of the others. */
  long iterationNs() {
    return turns == null
        ? window.lengthNs()
        : TimeSliceCoordinator.iterationNs(turns.takers, window.lengthNs());
  }

  /** Returns what the worker must know. Unless it is {@code stored}, it writes no histograms. */
  Assignment assignment(boolean stored) throws IOException {
    Point point = window.point();
    Path results = stored ? recording.results().path() : null;
    int recordBytes = Math.toIntExact(point.recordBytes());
    return new Assignment(
        point.log().name(),
        MeasuredLog.of(log, folder, recordBytes, hosts, results, window.subject().fileName()),
        point.writers(),
        point.value(Parameter.BACKGROUND_WRITER),
        Math.toIntExact(point.value(Parameter.KEYS)),
        Math.toIntExact(point.value(Parameter.GET_PERCENT)),
        point.value(Parameter.LOG_BYTES),
        window.room().warmUpBytes(),
        window.room().maxBytes(),
        turns == null ? null : turns.socket.toString(),
        window
            .rules()
            .with(
                point.scenario(),
                recording.run().seed(),
                recording.backgroundFolder(point.scenario())));
  }

  /** Waits until the disk is idle. If builds take turns, the runner does so after the last. */
  void settle() throws IOException, InterruptedException {
    if (turns == null) {
      recording.settle(List.of(folder));
    }
  }

  /** Adds what the run knows of its hosts and its directory. Call it before the disk settles. */
  TrialResult examined(TrialResult result) throws IOException {
    return ObservationFactory.examined(result, log, folder, recording.results());
  }
}
