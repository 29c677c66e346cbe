package org.ackmark.bench.crash.cause;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.function.IOFunction;

/**
 * The disk image that a simulated crash leaves behind. {@link CauseAnalysis} mounts the image to
 * find out why a crash test failed. Not thread-safe.
 */
public interface Crash {
  /** A write of the device, or a part of one. */
  record Write(long atNs, long offset, long lengthBytes) {}

  long cutNs();

  /** Returns the writes of the run that the device holds, the oldest first. */
  List<Write> kept();

  /** Returns the writes that the device received and lost. */
  List<Write> dropped();

  /** Returns when the device completed its flushes before the cut. */
  List<Long> flushesNs();

  /** Returns whether file extents are physical device offsets. */
  boolean mapsFiles();

  /**
   * Mounts the state for a visit, whose changes are discarded. Returns nothing if the file system
   * can't be mounted.
   */
  <T> Optional<T> mount(IOFunction<Path, T> visit) throws IOException;

  /** Lets the program recover the mounted state, and returns whether it kept its guarantee. */
  boolean passes(Path directory) throws IOException;

  /**
   * Returns the state with all that the device had received by a time. It is equal for all times
   * between two events of the device.
   */
  Crash at(long atNs);

  /** Returns the same crash on a device that loses nothing. */
  Crash whole();

  /** Returns some other states of the run, the most informative first. */
  List<Crash> others();
}
