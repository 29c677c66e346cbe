package org.ackmark.bench.trace;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.process.ExitHook;

/**
 * Streams the system calls of traced processes to a listener while the processes run. Owns a
 * tracefs instance, which is removed on close or JVM shutdown, including Ctrl-C. Thread-safe.
 */
final class CallStream implements AutoCloseable {
  /** A buffer holds what a CPU can call in several such intervals. */
  private static final long POLL_INTERVAL_MS = 20;

  private final ScheduledThreadPoolExecutor reader =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("trace").factory());

  // All guarded by this.
  private Optional<ExitHook> atExit = Optional.empty();
  private TraceInstance instance; // null before the first start
  private CallResolver resolver; // null while nothing is traced
  private Optional<PausedPaths> paths = Optional.empty();
  private int starter;
  private long lostBefore;
  private Exception failure; // why the reader gave up; null if it did not
  private boolean closed;

  /**
   * Starts to trace the processes that the calling thread starts from now on. It must be a platform
   * thread.
   *
   * @param names what is known of the files
   * @param listener receives each call soon after it returned, on one thread at a time
   * @param paths if present, supplies all paths, and only programs behind its gate are traced
   * @throws NoTraceException if this machine can't trace them
   */
  synchronized void start(NameTree names, CallListener listener, Optional<PausedPaths> paths)
      throws IOException {
    requireOpen();
    if (instance == null) {
      open();
    }
    Name directory = DirectoryListing.add(names, names.root(), Path.of("").toRealPath());
    lostBefore = instance.buffers().lostEvents();
    failure = null;
    this.paths = paths;
    starter = instance.start();
    resolver = new CallResolver(names, instance.architecture(), listener);
    resolver.followChildren(starter, directory);
  }

  private void open() throws IOException {
    Tracefs tracefs = Tracefs.find();
    atExit = Optional.of(OwnedInstance.removeAtExit(this::remove));
    instance = new TraceInstance(tracefs, CallResolver.calls());
    // Its thread starts now, because one that a traced thread starts is traced too.
    var _ =
        reader.scheduleWithFixedDelay(
            this::poll, POLL_INTERVAL_MS, POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
  }

  private void requireOpen() throws NoTraceException {
    if (closed) {
      throw new NoTraceException("system call tracing was stopped early");
    }
  }

  /** Passes on the calls that have returned so far. */
  synchronized void poll() {
    if (resolver != null && failure == null) {
      try {
        instance.buffers().takeBefore(System.nanoTime()).forEach(this::accept);
      } catch (IOException | RuntimeException e) {
        failure = e;
      }
    }
  }

  private void accept(TraceEvent event) {
    if (paths.isPresent() && resolver.follows(event.thread())) {
      resolver.accept(paths.get().complete(event));
    } else if (paths.isEmpty() || !startsWithoutGate(event)) {
      resolver.accept(event);
    }
  }

  /** Recognizes the start of a tool, since a gate starts the program from another thread. */
  private boolean startsWithoutGate(TraceEvent event) {
    return event instanceof TraceEvent.Fork fork
        && fork.thread() == starter
        && (fork.flags() & Task.CLONE_THREAD) == 0;
  }

  /**
   * Stops the trace, and passes its last calls on. Those that have not returned are left out.
   *
   * @return the number of events that the kernel dropped because a buffer was full
   */
  synchronized long stop() throws IOException {
    requireOpen();
    try {
      instance.stop();
      poll();
    } finally {
      resolver = null;
    }
    if (failure != null) {
      throw new IOException(failure);
    }
    return instance.buffers().lostEvents() - lostBefore;
  }

  private synchronized void remove() throws IOException {
    closed = true;
    resolver = null;
    reader.shutdown();
    if (instance != null) {
      instance.close();
    }
  }

  @Override
  public synchronized void close() throws IOException {
    remove();
    atExit.ifPresent(ExitHook::remove);
  }
}
