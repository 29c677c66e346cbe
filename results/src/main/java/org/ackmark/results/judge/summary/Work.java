package org.ackmark.results.judge.summary;

import java.util.List;
import java.util.stream.Collectors;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Zoning;

/**
 * The workload that two benchmark results must share to be comparable. Replica count and quorum
 * sizes are excluded, because they are the variables under comparison.
 *
 * @param recordBytes payload of one record; 0 where there is none
 * @param params the other workload parameters; of the replication parameters, only replica
 *     placement and injected faults are included
 */
public record Work(String benchmark, int recordBytes, Parameters params) {
  public static Work of(Summary summary) {
    Point point = summary.point();
    Parameters params = point.params();
    if (Replication.of(point).isPresent()) {
      params = params.without(Replication.AXES);
    }
    return new Work(point.benchmark(), point.recordBytes(), params);
  }

  /** Returns this work without the placement of replicas and the links between them. */
  public Work anywhere() {
    return without(
        Replication.PLACEMENT,
        Replication.DELAY,
        Replication.MESSAGE_LOSS,
        Replication.BANDWIDTH,
        Zoning.ZONES);
  }

  /** Returns the same work without these parameters. */
  public Work without(String... names) {
    return new Work(benchmark, recordBytes, params.without(List.of(names)));
  }

  /** Returns its description, with the separator between the parts. */
  public String titled(String separator) {
    return Phrases.joined(separator, benchmark, records(), settings());
  }

  /** Returns the record size in words; empty if the work has no records. */
  public String records() {
    return recordBytes == 0 ? "" : "records of " + Quantities.size(recordBytes);
  }

  public String settings() {
    return params.values().entrySet().stream()
        .map(setting -> words(setting.getKey(), setting.getValue()))
        .collect(Collectors.joining(", "));
  }

  private static String words(String name, Object value) {
    return name.equals(Replication.DELAY) && value instanceof Long ns
        ? "emulated delay " + Quantities.exactTime(ns)
        : name + " " + value;
  }
}
