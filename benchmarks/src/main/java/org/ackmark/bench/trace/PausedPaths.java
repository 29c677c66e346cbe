package org.ackmark.bench.trace;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.bench.trace.pause.PausedCall;
import org.ackmark.bench.trace.pause.SystemCall;

/**
 * Reads paths from a program's memory while its calls are paused, and adds them to the calls' entry
 * events. Events have no paths before Linux 6.19, and later kernels shorten and alter them.
 *
 * <p>A pause precedes its event, and has the same thread and pointers. Inside a PID namespace, the
 * thread IDs differ, and forked processes pass different paths at one address. There a call stays
 * paused until another thread's call with the same pointers has appeared in the trace. Thread-safe.
 */
final class PausedPaths {
  private static final Map<String, SystemCall> CALLS =
      SystemCall.changing().stream()
          .filter(
              call -> !call.pathArguments().isEmpty() && CallResolver.calls().contains(call.text()))
          .collect(Collectors.toUnmodifiableMap(SystemCall::text, call -> call));

  private static final int OPEN_HOW = 2; // the argument of openat2 that points to its flags
  private static final int MAX_PENDING =
      4096; // far more than arrive between two reads of the trace
  private static final long RETRY_NS = 200_000;

  /** A call never appears in the trace if a signal ended its pause. */
  private static final long MAX_WAIT_NS = Duration.ofSeconds(2).toNanos();

  /** What a pause and its event have in common. The thread is 0 if their IDs differ. */
  private record Key(SystemCall call, int thread, List<Long> pointers) {}

  /**
   * What the pointers of a call referred to.
   *
   * @param paths none if one of them was unreadable
   * @param flags those of {@code openat2}
   */
  record Content(List<String> paths, Optional<Long> flags) {}

  private record Pause(long ns, int thread, Key key, Content content) {}

  private final boolean sameThreadIds;
  private final Runnable readTrace;
  private final LongSupplier clock;

  // All guarded by this.
  private final Deque<Pause> pending = new ArrayDeque<>(); // oldest first
  private final Set<Integer> inUnnamedCall = new HashSet<>();
  private long unnamedCalls;

  /**
   * Creates a reader for one recording.
   *
   * @param sameThreadIds whether this process is outside all PID namespaces
   * @param readTrace passes all events so far to {@link #complete}
   */
  PausedPaths(boolean sameThreadIds, Runnable readTrace, LongSupplier clock) {
    this.sameThreadIds = sameThreadIds;
    this.readTrace = readTrace;
    this.clock = clock;
  }

  /** Returns the gate through which the program must be started. */
  CallGate gate() {
    return CallGate.OPEN.and(
        Set.copyOf(CALLS.values()),
        call -> {
          paused(call, read(call));
          return true;
        });
  }

  private static Content read(PausedCall call) {
    List<Integer> arguments = call.call().pathArguments();
    List<String> paths =
        arguments.stream()
            .flatMap(index -> call.text(index).stream())
            .map(KernelPaths::whole)
            .toList();
    Optional<Long> flags =
        call.call() == SystemCall.OPENAT2
            ? Optional.of(call.memory(OPEN_HOW, Long.BYTES))
                .filter(bytes -> bytes.remaining() == Long.BYTES)
                .map(ByteBuffer::getLong)
            : Optional.empty();
    return new Content(paths.size() == arguments.size() ? paths : List.of(), flags);
  }

  /** Notes a paused call. Blocks while its event could be mistaken for that of another call. */
  void paused(PausedCall call, Content content) {
    Key key = key(call.call(), call.thread(), call.arguments());
    long startNs = clock.getAsLong();
    while (!tryAdd(call.thread(), key, content)) {
      boolean late = clock.getAsLong() - startNs > MAX_WAIT_NS;
      LockSupport.parkNanos(RETRY_NS);
      readTrace.run();
      if (late) {
        giveUp(key);
      }
    }
  }

  private Key key(SystemCall call, int thread, List<Long> arguments) {
    return new Key(
        call,
        sameThreadIds ? thread : 0,
        call.pathArguments().stream().map(arguments::get).toList());
  }

  private synchronized boolean tryAdd(int thread, Key key, Content content) {
    if (pending.stream().anyMatch(other -> other.thread() != thread && other.key().equals(key))) {
      return false;
    }
    if (pending.size() == MAX_PENDING) {
      pending.removeFirst();
    }
    pending.addLast(new Pause(clock.getAsLong(), thread, key, content));
    return true;
  }

  /** Stops waiting for an event. If it still comes, one call lacks its pause and is counted. */
  private synchronized void giveUp(Key key) {
    pending.removeIf(pause -> pause.key().equals(key));
  }

  /**
   * Returns the program's next event, with the paths of its pause. The flags of {@code openat2}
   * become a further argument.
   */
  synchronized TraceEvent complete(TraceEvent event) {
    if (event instanceof TraceEvent.Enter enter && CALLS.containsKey(enter.call())) {
      Content content = take(enter);
      if (content.paths().isEmpty()) {
        inUnnamedCall.add(enter.thread());
      }
      List<Long> arguments = new ArrayList<>(enter.arguments());
      content.flags().ifPresent(arguments::add);
      return new TraceEvent.Enter(
          enter.ns(), enter.thread(), enter.call(), arguments, content.paths());
    }
    if (inUnnamedCall.remove(event.thread())
        && event instanceof TraceEvent.Exit exit
        && exit.result() >= 0) {
      unnamedCalls++;
    }
    return event;
  }

  /** Takes the last pause before an event. Earlier pauses of its thread had no event. */
  private Content take(TraceEvent.Enter enter) {
    Key key = key(CALLS.get(enter.call()), enter.thread(), enter.arguments());
    Optional<Pause> own =
        pending.stream()
            .takeWhile(pause -> pause.ns() <= enter.ns())
            .filter(pause -> pause.key().equals(key))
            .reduce((_, later) -> later);
    own.ifPresent(last ->
        pending.removeIf(pause -> pause.thread() == last.thread() && pause.ns() <= last.ns()));
    return own.map(Pause::content).orElseGet(() -> new Content(List.of(), Optional.empty()));
  }

  /** Returns the number of successful calls whose paths are unknown. */
  synchronized long unnamedCalls() {
    return unnamedCalls;
  }
}
