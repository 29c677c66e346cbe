package org.ackmark.bench.trace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Traces the file system calls of an already running process, including its threads and children.
 * Calls are passed to a listener and not stored. Also works on kernels whose trace events contain
 * no paths. The caller must call {@link #poll} regularly. Not thread-safe.
 */
public final class ProgramTrace implements AutoCloseable {
  /** The buffers hold several such intervals, and few files are closed sooner than this. */
  public static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private static final Path PROC = Path.of("/proc");
  private static final int MAX_NAMES = 50_000;

  /** A busy parent starts children for ever, but the kernel adds those by itself. */
  private static final int MAX_SEARCHES = 4;

  /** Reads are the most frequent calls of a server, and only move a file's position. */
  private static final Set<String> UNTRACED = Set.of("read", "readv", "preadv2");

  private final RunningProcess first;
  private final OwnedInstance owned;
  private final TraceInstance instance;
  private final NameTree names;
  private final StorageCalls calls;
  private final OpenedPaths paths;
  private final CallResolver resolver;
  private final ProcessAttacher adoption;
  private long adopted;

  private ProgramTrace(RunningProcess first, OwnedInstance owned, ProgramListener listener) {
    this.first = first;
    this.owned = owned;
    instance = owned.instance();
    LiveMounts mounts = new LiveMounts(first.mountinfo());
    LiveFiles files = new LiveFiles(first, mounts);
    names = new NameTree(MAX_NAMES, files);
    calls =
        new StorageCalls(
            files,
            new ImplicitSyncs(first, mounts),
            new DeletedFiles(first, names, listener),
            listener);
    paths = new OpenedPaths(first::opened, System::nanoTime);
    resolver = new CallResolver(names, instance.architecture(), calls);
    adoption = new ProcessAttacher(resolver, names, calls);
  }

  /** Throws a {@link NoTraceException} if this process can't trace any other. Changes nothing. */
  public static void requirePossible() throws IOException {
    Tracefs.find();
    if (!Tracefs.showsOwnThreadIds()) {
      throw new NoTraceException(
          "can't trace inside a container, because the kernel trace uses host process IDs; run this"
              + " command on the host");
    }
  }

  /**
   * Starts to trace, and returns when all threads and their open files are known. That takes tenths
   * of a second, or longer for very many. If the process has ended, the trace is {@link #over}.
   *
   * @throws NoTraceException if this machine or user can't trace it
   */
  public static ProgramTrace attach(int pid, ProgramListener listener) throws IOException {
    requirePossible();
    Path descriptors = PROC.resolve(pid + "/fd");
    if (Files.exists(descriptors) && !Files.isReadable(descriptors)) {
      throw new NoTraceException(
          "tracing the process needs root, or read access to " + descriptors);
    }
    Set<String> traced = new HashSet<>(CallResolver.calls());
    traced.removeAll(UNTRACED);
    OwnedInstance owned = new OwnedInstance(Tracefs.find(), traced);
    boolean started = false;
    try {
      ProgramTrace trace = new ProgramTrace(RunningProcess.of(PROC, pid), owned, listener);
      trace.start();
      started = true;
      return trace;
    } finally {
      if (!started) {
        owned.close();
      }
    }
  }

  private void start() throws IOException {
    instance.prepare();
    if (followThreads()) { // an instance that follows none would trace the whole machine
      instance.enable();
      adoptProcesses();
    }
    calls.begin(System.nanoTime());
  }

  /** Searches again, because a thread may have started another before it was followed. */
  private boolean followThreads() throws IOException {
    Set<Integer> followed = new HashSet<>();
    for (int i = 0; i < MAX_SEARCHES; i++) {
      Set<Integer> fresh = new HashSet<>();
      for (RunningProcess process : tree()) {
        for (int thread : process.threads()) {
          if (followed.add(thread)) {
            fresh.add(thread);
            paths.belongs(thread, process.pid());
          }
        }
      }
      if (fresh.isEmpty()) {
        break;
      }
      instance.follow(fresh);
    }
    return !followed.isEmpty();
  }

  /** Searches again, because a process may have started another before it was adopted. */
  private void adoptProcesses() throws IOException {
    long before = -1;
    for (int i = 0; i < MAX_SEARCHES && adopted > before; i++) {
      before = adopted;
      for (RunningProcess process : tree()) {
        adopted += adoption.adopt(process) ? 1 : 0;
        poll();
      }
      poll(); // for the batch that was held back
    }
  }

  /** Returns the process and its descendants, but never this one. */
  private List<RunningProcess> tree() {
    return ProcessHandle.of(first.pid()).stream()
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
        .filter(process -> !process.equals(ProcessHandle.current()) && !instance.owns(process))
        .map(process -> first.beside((int) process.pid()))
        .toList();
  }

  /** Passes new calls to the listener; the newest follow with the next poll. Does not wait. */
  public void poll() throws IOException {
    paths.next(instance.buffers().takeBefore(System.nanoTime())).forEach(resolver::accept);
  }

  /** Returns whether all its processes have ended. */
  public boolean over() {
    return !resolver.followsAny();
  }

  /**
   * Stops the trace, and passes the last calls on, also those that have not returned.
   *
   * @return when it ended, on the clock of {@link System#nanoTime}
   */
  public long stop() throws IOException {
    poll();
    long endNs = System.nanoTime();
    instance.stop();
    paths.next(instance.buffers().takeBefore(endNs)).forEach(resolver::accept);
    paths.rest().forEach(resolver::accept);
    resolver.abandonCalls(endNs);
    return endNs;
  }

  /** Returns the number of processes that were traced. */
  public long processes() {
    return adopted + resolver.forkedProcesses();
  }

  /** Returns the number of files that were forgotten for lack of room, and may count as two. */
  public long forgottenFiles() {
    return names.forgotten();
  }

  /** Returns the number of events that the kernel dropped because a buffer was full. */
  public long lostEvents() throws IOException {
    return instance.buffers().lostEvents();
  }

  /** Removes the trace from the kernel. */
  @Override
  public void close() throws IOException {
    owned.close();
  }
}
