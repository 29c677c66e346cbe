package org.ackmark.results.crash;

import java.util.Objects;
import java.util.stream.Stream;

/**
 * What a log was seen to do in the runs of a crash test. Immutable.
 *
 * @param blocking acknowledgements for which a thread had waited
 * @param callbacks acknowledgements that a listener received
 * @param maxInFlight the most records that waited for their acknowledgement at once
 * @param maxRecordBytes the size of the largest acknowledged record
 * @param rolls how often the records went on in another file; absent if that was not examined
 * @param maxLogBytes the most bytes of records that one run wrote
 */
public record Coverage(
    long blocking,
    long callbacks,
    int maxInFlight,
    int maxRecordBytes,
    Integer rolls,
    long maxLogBytes) {
  public static final Coverage NONE = new Coverage(0, 0, 0, 0, null, 0);

  /** Returns the coverage of both tests together. */
  public Coverage plus(Coverage other) {
    return new Coverage(
        blocking + other.blocking,
        callbacks + other.callbacks,
        Math.max(maxInFlight, other.maxInFlight),
        Math.max(maxRecordBytes, other.maxRecordBytes),
        Stream.of(rolls, other.rolls).filter(Objects::nonNull).reduce(Integer::sum).orElse(null),
        Math.max(maxLogBytes, other.maxLogBytes));
  }

  public Coverage withRolls(int count) {
    return new Coverage(blocking, callbacks, maxInFlight, maxRecordBytes, count, maxLogBytes);
  }
}
