package org.ackmark.results.judge.crash;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

  /**
   * Returns the coverage of one log's rows. If the power was cut, only those rows count: kills
   * can't show a missing sync, and kernel crashes come from the same runs.
   */
  public static Optional<Coverage> of(List<CrashRow> rows) {
    return sum(rows.stream().filter(CrashRow::cutsPower)).or(() -> sum(rows.stream()));
  }

  private static Optional<Coverage> sum(Stream<CrashRow> rows) {
    return rows.filter(CrashRow::hasVerdict)
        .flatMap(row -> Stream.ofNullable(row.outcome().coverage()))
        .filter(it -> it.blocking + it.callbacks > 0)
        .reduce(Coverage::plus);
  }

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
