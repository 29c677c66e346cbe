package org.ackmark.results.model;

import java.util.HashMap;
import java.util.Map;

/**
 * What a benchmark imposes on the links between its replicas. Immutable.
 *
 * @param delayNs the emulated delay of each message; 0 for none
 * @param lossPercent the share of messages that are dropped
 * @param bytesPerSecond the limit of each link; 0 for none
 */
public record Links(long delayNs, long lossPercent, long bytesPerSecond) {
  public static Links of(Point point) {
    Parameters params = point.params();
    return new Links(
        params.number(Replication.DELAY).orElse(0L),
        params.number(Replication.MESSAGE_LOSS).orElse(0L),
        params.number(Replication.BANDWIDTH).orElse(0L));
  }

  /** Returns the components that are not 0, as settings of a point. */
  public Map<String, Object> parameters() {
    Map<String, Object> parameters = new HashMap<>();
    parameters.put(Replication.DELAY, delayNs);
    parameters.put(Replication.MESSAGE_LOSS, lossPercent);
    parameters.put(Replication.BANDWIDTH, bytesPerSecond);
    parameters.values().removeIf(value -> value.equals(0L));
    return parameters;
  }

  /** Returns a comma and a phrase for each component that is not 0. */
  String words() {
    return (delayNs == 0 ? "" : ", delay " + Quantities.exactTime(delayNs))
        + (lossPercent == 0 ? "" : ", " + lossPercent + " % of messages dropped")
        + (bytesPerSecond == 0 ? "" : ", " + Quantities.size(bytesPerSecond) + "/s");
  }
}
