package org.ackmark.bench.trace;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.process.Tasks.Action;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.model.Reason;

/**
 * Records the system calls that child processes make on the files in a directory. The first
 * recording creates a tracefs instance. Later recordings reuse the instance, because removing it is
 * slow.
 *
 * <p>Calls are paused to read their paths if the kernel's events have none, or once the events of a
 * recording have lacked a part of them. Not thread-safe.
 */
public final class CallTracer implements AutoCloseable {
  private final CallStream stream = new CallStream();
  private String unavailable = ""; // why an earlier recording could not start
  private boolean pausing;

  public CallTracer() {
    this(false);
  }

  /** Creates a tracer that, if {@code pausing}, works as on a kernel whose events have no paths. */
  CallTracer(boolean pausing) {
    this.pausing = pausing;
  }

  /**
   * Runs {@code work} and returns the file system calls of the processes that it starts, from their
   * start. If tracing is unavailable, the work still runs and the result gives the reason.
   *
   * @param listing the content of the directory before the work
   * @param work starts processes through the gate, on the calling thread, and waits for their end
   */
  public RecordedCalls record(Path folder, DirectoryListing listing, Action<CallGate> work)
      throws IOException, InterruptedException {
    Optional<PausedPaths> paths = pausedPaths();
    NameTree names =
        paths.isPresent()
            ? NameTree.ofWholePaths(NameTree.MAX_NAMES)
            : new NameTree(NameTree.MAX_NAMES);
    CallCollector collector =
        new CallCollector(
            listing.addTo(names, folder).path(),
            Mount.all(KernelFiles.live()),
            CallCollector.MAX_CALLS);
    if (!start(names, collector, paths)) {
      work.on(CallGate.OPEN);
      return RecordedCalls.none(unavailable);
    }
    RecordedCalls calls;
    try {
      work.on(paths.map(PausedPaths::gate).orElse(CallGate.OPEN));
    } finally {
      calls = stop(names, collector);
    }
    pausing = pausing || (collector.lackedArguments() && CallGate.obstacle().isEmpty());
    long unnamed = paths.map(PausedPaths::unnamedCalls).orElse(0L);
    return unnamed == 0
        ? calls
        : calls.withGap("paths could not be read for %s of the system calls".formatted(unnamed));
  }

  /** Returns the source of the next recording's paths; empty if that is the trace itself. */
  private Optional<PausedPaths> pausedPaths() {
    if (!unavailable.isEmpty()) {
      return Optional.empty();
    }
    try {
      if (!pausing && !Tracefs.find().showsPaths()) {
        requireGate();
        pausing = true;
      }
      return pausing
          ? Optional.of(
              new PausedPaths(Tracefs.showsOwnThreadIds(), stream::poll, System::nanoTime))
          : Optional.empty();
    } catch (IOException e) {
      unavailable = why(e);
      return Optional.empty();
    }
  }

  private static void requireGate() throws NoTraceException {
    Optional<String> obstacle = CallGate.obstacle();
    if (obstacle.isPresent()) {
      throw new NoTraceException(
          "before Linux 6.19, tracing must pause system calls to read their paths, which failed: "
              + obstacle.get());
    }
  }

  private boolean start(NameTree names, CallCollector collector, Optional<PausedPaths> paths) {
    if (unavailable.isEmpty()) {
      try {
        stream.start(names, collector, paths);
      } catch (IOException e) {
        unavailable = why(e);
      }
    }
    return unavailable.isEmpty();
  }

  private RecordedCalls stop(NameTree names, CallCollector collector) {
    try {
      long lostEvents = stream.stop();
      return collector.result(lostEvents, names.forgotten());
    } catch (IOException e) {
      return RecordedCalls.none(why(e));
    }
  }

  private static String why(IOException e) {
    return e instanceof NoTraceException
        ? e.getMessage()
        : "system call tracing failed: " + Reason.of(e);
  }

  /** Removes the instance, if there is one. */
  @Override
  public void close() throws IOException {
    stream.close();
  }
}
