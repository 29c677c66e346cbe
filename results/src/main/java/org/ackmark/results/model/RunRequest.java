package org.ackmark.results.model;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the user of a run chose, from which the axis of a sweep follows. It is stored with the run's
 * profile, but is no part of the profile's hash. Immutable.
 *
 * @param keys the profile's keys that were given a value, such as {@code workloads.quorum}
 * @param listed those of them that were given several
 * @param ownProfile whether the profile is the user's own file
 * @param disks a hash of each directory that its command measures in turn; empty for only one
 * @param earlierRuns the runs of the disks before this one, whose directories lie beside its own
 */
public record RunRequest(
    List<String> keys,
    List<String> listed,
    boolean ownProfile,
    List<String> disks,
    List<String> earlierRuns) {
  public static final String FIELD = "request";
  public static final String VARIANTS = "variants";
  public static final RunRequest NONE =
      new RunRequest(List.of(), List.of(), false, List.of(), List.of());

  /** Returns the request of a run; that of a command without a profile is {@link #NONE}. */
  public static RunRequest of(Run run) {
    JsonNode stored = run.profile().path(FIELD);
    return new RunRequest(
        texts(stored.path("keys")),
        texts(stored.path("listed")),
        stored.path("ownProfile").asBoolean(false),
        texts(stored.path("disks")),
        texts(stored.path("earlierRuns")));
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(it -> it.asString("")).toList();
  }

  public void putInto(ObjectNode profile) {
    profile.set(FIELD, JsonMapper.shared().valueToTree(this));
  }

  public boolean sets(String key) {
    return keys.contains(key);
  }

  public RunRequest onDisks(List<String> all, List<String> earlier) {
    return new RunRequest(keys, listed, ownProfile, all, List.copyOf(earlier));
  }
}
