package org.ackmark.bench.trace.pause;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Starts programs whose chosen system calls each wait for a handler. Immutable. */
public final class CallGate {
  /** The gate that pauses nothing. */
  public static final CallGate OPEN = new CallGate(Set.of(), _ -> true);

  private final Set<SystemCall> calls;
  private final Handler handler;

  /** Acts while a call is paused. A program's calls are handled one at a time, on one thread. */
  @FunctionalInterface
  public interface Handler {
    /** Returns true to let the call run, or false to let it fail with {@code ENOSYS}. */
    boolean admits(PausedCall call);
  }

  private CallGate(Set<SystemCall> calls, Handler handler) {
    this.calls = Set.copyOf(calls);
    this.handler = handler;
  }

  /** Returns why no call can be paused on this machine, as a clause; empty if calls can. */
  public static Optional<String> obstacle() {
    try {
      OPEN.and(Set.of(SystemCall.SYNC), _ -> true).behindFilter(() -> null);
      String self = Files.readSymbolicLink(Path.of("/proc/self")).toString();
      return self.equals(Long.toString(ProcessHandle.current().pid()))
          ? Optional.empty()
          : Optional.of("/proc belongs to another PID namespace");
    } catch (IOException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Returns a gate that also passes these calls to a handler, before the existing handlers. */
  public CallGate and(Set<SystemCall> more, Handler first) {
    Set<SystemCall> all = new HashSet<>(calls);
    all.addAll(more);
    return new CallGate(
        all,
        paused ->
            (!more.contains(paused.call()) || first.admits(paused))
                && (!calls.contains(paused.call()) || handler.admits(paused)));
  }

  /** Returns a new gate that also does what another does, and does that first. */
  public CallGate and(CallGate first) {
    return and(first.calls, first.handler);
  }

  /**
   * Starts a process whose calls, and those of its descendants, pass this gate.
   *
   * @throws IOException if it can't be started, or if there is an {@link #obstacle}
   */
  public Process start(ProcessBuilder process) throws IOException {
    return calls.isEmpty() ? process.start() : behindFilter(process::start);
  }

  /** Runs a task on a new thread, because a filter can never be removed. */
  private <T> T behindFilter(Callable<T> task) throws IOException {
    CompletableFuture<Integer> listener = new CompletableFuture<>();
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable filtered =
        () -> {
          try {
            listener.complete(Seccomp.install(calls));
            result.complete(task.call());
          } catch (Exception | Error e) {
            listener.completeExceptionally(e);
            result.completeExceptionally(e);
          }
        };
    Supervisor.THREADS.newThread(filtered).start();
    try {
      Supervisor.THREADS.newThread(new Supervisor(listener.join(), this::admits)::run).start();
      return result.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw e;
    }
  }

  /** Passes this JVM's own calls: the JDK's thread that awaits a process may inherit the filter. */
  private boolean admits(PausedCall call) {
    return Files.exists(Path.of("/proc/self/task/" + call.thread())) || handler.admits(call);
  }
}
