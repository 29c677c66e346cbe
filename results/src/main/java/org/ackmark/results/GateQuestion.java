package org.ackmark.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * What a run of several builds was asked to decide. It is stored with the run's profile, but is no
 * part of the profile's hash. Immutable.
 *
 * @param marginPercent the user's margin; null if none was given
 * @param timeLimitNs how long it may measure benchmarks that are undecided; 0 if the number of
 *     blocks is fixed
 */
public record GateQuestion(Double marginPercent, long timeLimitNs) {
  public static final String MARGIN = "marginPercent";
  public static final String TIME_LIMIT = "timeLimitNs";
  public static final GateQuestion NONE = new GateQuestion(null, 0);

  public static GateQuestion of(Run run) {
    JsonNode profile = run.profile();
    return new GateQuestion(
        profile.has(MARGIN) ? profile.get(MARGIN).asDouble() : null,
        profile.path(TIME_LIMIT).asLong());
  }

  public void putInto(ObjectNode profile) {
    if (marginPercent != null) {
      profile.put(MARGIN, marginPercent);
    }
    if (isSequential()) {
      profile.put(TIME_LIMIT, timeLimitNs);
    }
  }

  /** Returns whether the results so far decide if the run goes on. */
  public boolean isSequential() {
    return timeLimitNs > 0;
  }
}
