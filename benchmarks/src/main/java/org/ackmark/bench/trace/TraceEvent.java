package org.ackmark.bench.trace;

import java.nio.file.Path;
import java.util.List;

/**
 * An event read from the kernel's trace buffers, such as a system call entry or exit. Immutable.
 */
sealed interface TraceEvent {
  /** Returns its time on the clock of {@link System#nanoTime}. */
  long ns();

  /** Returns the ID that its thread has outside all PID namespaces. */
  int thread();

  /**
   * The start of a system call.
   *
   * @param paths those arguments that are paths, in their order, as {@link KernelPaths} describes
   */
  record Enter(long ns, int thread, String call, List<Long> arguments, List<String> paths)
      implements TraceEvent {}

  /** The return from a system call. */
  record Exit(long ns, int thread, String call, long result) implements TraceEvent {}

  /** The path of a file that was opened, which {@link OpenedPaths} puts before the return. */
  record Opened(long ns, int thread, Path path) implements TraceEvent {}

  /** The start of a thread or a process, with the flags of clone(2). */
  record Fork(long ns, int thread, int child, long flags) implements TraceEvent {
    /**
     * Returns whether the kernel has started it for itself, as for io_uring. It makes no calls, and
     * its end is not traced.
     */
    boolean isWorker() {
      return (flags & Task.CLONE_THREAD) != 0 && (flags & Task.CLONE_UNTRACED) != 0;
    }
  }

  /** An {@code execve}, which gives the calling thread the ID of its process. */
  record Exec(long ns, int thread, int formerThread) implements TraceEvent {}

  /** The end of a thread. */
  record End(long ns, int thread) implements TraceEvent {}

  /** A write to the instance's {@code trace_marker}. */
  record Marker(long ns, int thread) implements TraceEvent {}
}
