package org.ackmark.bench.machine.trace;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.machine.pause.CallGate;

/**
 * Records the system calls that child processes make on the files in a directory. The first
 * recording creates a tracefs instance. Later recordings reuse the instance, because removing it is
 * slow. Not thread-safe.
 */
public final class CallTracer implements AutoCloseable {
  private final CallStream stream = new CallStream();
  private String unavailable = ""; // why an earlier recording could not start

  /** Starts processes through the gate, on the calling thread, and waits for their end. */
  @FunctionalInterface
  public interface Work {
    void run(CallGate gate) throws IOException, InterruptedException;
  }

  /**
   * Runs {@code work} and returns the file system calls of the processes that it starts, from their
   * start. If tracing is unavailable, the work still runs and the result gives the reason.
   *
   * @param listing the content of the directory before the work
   */
  public RecordedCalls record(Path folder, DirectoryListing listing, Work work)
      throws IOException, InterruptedException {
    NameTree names = new NameTree(NameTree.MAX_NAMES);
    CallCollector collector =
        new CallCollector(
            listing.addTo(names, folder).path(),
            Mount.all(KernelFiles.live()),
            CallCollector.MAX_CALLS);
    if (!start(names, collector)) {
      work.run(CallGate.OPEN);
      return RecordedCalls.none(unavailable);
    }
    RecordedCalls calls;
    try {
      work.run(CallGate.OPEN);
    } finally {
      calls = stop(names, collector);
    }
    return calls;
  }

  private boolean start(NameTree names, CallCollector collector) {
    if (unavailable.isEmpty()) {
      try {
        stream.start(names, collector);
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
    return e instanceof NoTraceException ? e.getMessage() : "system call tracing failed: " + e;
  }

  /** Removes the instance, if there is one. */
  @Override
  public void close() throws IOException {
    stream.close();
  }
}
