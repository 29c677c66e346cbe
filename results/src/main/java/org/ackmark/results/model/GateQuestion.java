package org.ackmark.results.model;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a run of several builds was asked to decide. It is stored with the run's profile, but is no
 * part of the profile's hash. Immutable.
 *
 * @param marginPercent the user's margin; null if none was given
 * @param timeLimitNs how long it may measure benchmarks that are undecided; 0 if the number of
 *     blocks is fixed
 * @param blocksPerJvm how many successive blocks may share their JVMs, and so count as one value
 */
public record GateQuestion(Double marginPercent, long timeLimitNs, int blocksPerJvm) {
  public static final String MARGIN = "marginPercent";
  public static final String TIME_LIMIT = "timeLimitNs";
  public static final String BLOCKS_PER_JVM = "blocksPerJvm";
  public static final GateQuestion NONE = new GateQuestion(null, 0, 1);

  public static GateQuestion of(Run run) {
    JsonNode profile = run.profile();
    return new GateQuestion(
        profile.has(MARGIN) ? profile.get(MARGIN).asDouble(0) : null,
        profile.path(TIME_LIMIT).asLong(0),
        Math.max(1, profile.path(BLOCKS_PER_JVM).asInt(0)));
  }

  public void putInto(ObjectNode profile) {
    if (marginPercent != null) {
      profile.put(MARGIN, marginPercent);
    }
    if (isSequential()) {
      profile.put(TIME_LIMIT, timeLimitNs);
    }
    if (blocksPerJvm > 1) {
      profile.put(BLOCKS_PER_JVM, blocksPerJvm);
    }
  }

  /** Returns the first of the blocks that may share their JVMs with this one. */
  public int firstInJvm(int block) {
    return block - block % blocksPerJvm;
  }

  /** Returns whether the results so far decide if the run goes on. */
  public boolean isSequential() {
    return timeLimitNs > 0;
  }
}
