package org.ackmark.results;

/**
 * A benchmark configuration (a "point"): one log variant under one workload. Measurements are
 * aggregated or compared only if they have the same configuration.
 *
 * @param benchmark the kind of work, such as {@code commit}, {@code store} or {@code recovery}
 * @param variant the name of the log's variant, or of another subject of the measurement
 * @param guarantee what an acknowledged write survives
 * @param writers the number of writes that wait for acknowledgement at the same time
 * @param threadKind the threading model with which writers wait
 * @param recordBytes payload of one record; 0 where the work has no record
 * @param params further parameters, such as replicas, quorums, a rate or the size of a store
 */
public record Point(
    String benchmark,
    String variant,
    Guarantee guarantee,
    int writers,
    ThreadKind threadKind,
    int recordBytes,
    Parameters params) {

  public Point {
    Checks.text("benchmark", benchmark);
    Checks.text("variant", variant);
    Checks.present("guarantee", guarantee);
    Checks.atLeast(1, "writers", writers);
    Checks.present("threadKind", threadKind);
    Checks.atLeast(0, "recordBytes", recordBytes);
    params = params == null ? Parameters.none() : params;
  }

  public Point with(Parameters params) {
    return new Point(benchmark, variant, guarantee, writers, threadKind, recordBytes, params);
  }

  /**
   * Returns its name for use in a sentence, such as {@code group commit, 64 writers (platform)}.
   */
  public String title() {
    return "%s %s, %s writers (%s)".formatted(variant, benchmark, writers, threadKind.label());
  }

  /** Describes the writers. The thread kind is omitted for platform threads, the default. */
  public String writersLabel() {
    return threadKind == ThreadKind.PLATFORM
        ? Integer.toString(writers)
        : writers + " " + threadKind.label();
  }
}
