package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.crash.lab.RunningProgram;
import org.ackmark.bench.trace.pause.CallGate;

/**
 * A disk fault (full disk, I/O error or stall) injected at one point of a test run. Not
 * thread-safe; single use.
 */
interface DiskFault {
  /** The progress of a fault. */
  enum Phase {
    WAITING,
    STRIKING,
    OVER
  }

  /**
   * A fault that has triggered.
   *
   * @param what a clause that says what happened
   * @param acknowledged the number of acknowledgements that were last seen before it
   */
  record Strike(String what, long acknowledged) {}

  /** Sets the fault up, before the program starts on the file system at {@code volume}. */
  void arm(Path volume, Recording device) throws IOException, InterruptedException;

  /** Returns the gate through which a driver must start, once the fault is armed. */
  default CallGate addTo(CallGate gate) {
    return gate;
  }

  /** Advances the fault while the program runs. Called about once a millisecond. */
  Phase advance(RunningProgram program) throws IOException, InterruptedException;

  /** Clears the fault, whether or not it has triggered. */
  void mend() throws IOException, InterruptedException;

  /** Returns what happened; empty if the moment never came. */
  Optional<Strike> struck();

  /** Returns whether the fault proves nothing unless the program shows that it has met it. */
  default boolean mayPassUnnoticed() {
    return false;
  }

  /** Returns the states to check, in order. The trace ends after the file system's unmount. */
  default List<CrashState> states(BlockTrace trace) {
    return List.of(CrashState.atEnd(trace, CrashState.Shape.UNMOUNTED));
  }
}
