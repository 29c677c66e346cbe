package org.ackmark.bench.crash.step;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.bench.trace.pause.PausedCall;
import org.ackmark.bench.trace.pause.SystemCall;

/** Pauses one run of a program before each {@link Step}, and calls an action. Thread-safe. */
public final class Stepper implements AutoCloseable {
  /** What a test does while the program is paused. Calls never overlap. */
  @FunctionalInterface
  public interface Action {
    /**
     * Acts between two steps.
     *
     * @param previous null before the first step
     * @return false to keep the program paused until the stepper is closed
     */
    boolean between(Step previous, Step next) throws IOException, InterruptedException;
  }

  private final StepReader reader;
  private final Action action;

  // guarded by this
  private Step previous;
  private long pausedNs;
  private boolean sawChange;
  private boolean refusedRing;
  private boolean held;
  private boolean closed;
  private Exception failure;

  /** Creates a stepper for a program that works in {@code directory}. */
  public Stepper(Path directory, Action action) throws IOException {
    Path real =
        directory.toAbsolutePath().getParent().toRealPath().resolve(directory.getFileName());
    this.reader = new StepReader(real.toString());
    this.action = action;
  }

  /** Returns the gate through which to start the program, with or without io_uring. */
  public CallGate addTo(CallGate gate, boolean allowsRing) {
    return gate.and(SystemCall.changing(), call -> admits(call, allowsRing));
  }

  private synchronized boolean admits(PausedCall call, boolean allowsRing) {
    if (call.call() == SystemCall.IO_URING_SETUP) {
      // Its operations can't be paused. Most programs then use plain calls, as in a container.
      refusedRing = !allowsRing;
      return allowsRing;
    }
    long startNs = System.nanoTime();
    try {
      Optional<Step> next =
          closed || failure != null ? Optional.empty() : reader.read(call, allowsRing);
      if (next.isPresent()) {
        take(next.get());
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      failure = e;
    }
    pausedNs += System.nanoTime() - startNs;
    return true;
  }

  private void take(Step next) throws IOException, InterruptedException {
    sawChange |= next.inside();
    held = !action.between(previous, next);
    previous = next;
    while (held && !closed) {
      wait();
    }
  }

  /** Calls the action once more, for the last step of a program that has ended. */
  public synchronized void finish() throws IOException, InterruptedException {
    action.between(previous, Step.END);
  }

  /** Returns the length of all pauses so far. Blocks during an action. */
  public synchronized long pausedNs() {
    return pausedNs;
  }

  /** Returns whether the action has stopped the program. */
  public synchronized boolean isHeld() {
    return held;
  }

  /** Returns whether a step has affected the test directory. */
  public synchronized boolean sawChange() {
    return sawChange;
  }

  /** Returns whether the program was refused io_uring. */
  public synchronized boolean refusedRing() {
    return refusedRing;
  }

  /** Blocks until a running action has ended, and lets the program run freely. */
  public synchronized void release() {
    closed = true;
    notifyAll();
  }

  /** Releases the program, and throws if an action has failed. */
  @Override
  public synchronized void close() throws IOException {
    release();
    if (failure != null) {
      throw new IOException(
          "the test failed while the program was paused: " + failure.getMessage(), failure);
    }
  }
}
