package org.ackmark.bench.profile;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.ackmark.bench.subject.LogSpec;

/**
 * Finds the options whose changes of a profile reach no measurement. Has no side effects.
 *
 * @param changes in the order in which they replace each other
 * @param logs the logs that are measured in the end
 * @param benchmarks what is measured on them
 */
public record IdleChanges(List<Change> changes, List<LogSpec> logs, List<Benchmark> benchmarks) {

  /** Returns each such option as it was typed, with the reason. */
  public Map<String, String> reasons() {
    Map<String, String> reasons = new LinkedHashMap<>();
    changes.forEach(each -> reasons.put(each.typed(), reason(each)));
    // One option can make several changes, of which one with an effect is enough.
    changes.stream()
        .filter(each -> reason(each) == null)
        .map(Change::typed)
        .forEach(reasons::remove);
    return reasons;
  }

  /** Returns null for a change that has an effect. */
  private String reason(Change change) {
    Change last = changes.stream().filter(it -> it.key().equals(change.key())).toList().getLast();
    if (!last.equals(change)) {
      return last.typed() + " replaces it";
    }
    for (Knob knob : Knob.ALL) {
      if (knob.dottedKey().equals(change.key())) {
        return unlessAny(
            log -> log.options().filter(it -> knob.readBy(it.variant())).isPresent(),
            knob.readerLabels());
      }
    }
    String key = change.key().replace(Change.WORKLOADS, "");
    if (!key.equals(change.key()) && benchmarks.stream().noneMatch(it -> it.reads(key))) {
      return "no workload of the chosen logs uses it";
    }
    return switch (key) {
      case "sync", "reads", "observation.ratisWarmUp" ->
          unlessAny(IdleChanges::isRatis, "Apache Ratis");
      case "finalists", "thirdParty" ->
          unlessAny(log -> log.provider().isPresent(), "third-party logs");
      case "variants" ->
          change.texts().contains("all")
                  || logs.stream().anyMatch(IdleChanges::isRatis)
                  || logs.stream()
                      .anyMatch(log -> change.texts().stream().anyMatch(name -> isNamed(log, name)))
              ? null
              : "none of these logs is measured";
      case "failures" ->
          unlessAny(
              log -> log.replication().filter(on -> on.quorum().w() < on.quorum().n()).isPresent(),
              "quorums that can do without a replica");
      default -> {
        if (key.equals("quorum") && change.texts().contains("none")) {
          yield null;
        }
        if (key.equals("level")
            && logs.stream().allMatch(IdleChanges::isRatis)
            && changes.stream().anyMatch(it -> it.key().equals("workloads.sync"))) {
          yield "the sync mode of Apache Ratis sets the level";
        }
        yield ReplicationReader.ALL_KEYS.contains(key) || key.equals("observation.keptWarmUp")
            ? unlessAny(log -> log.replication().isPresent(), "logs that are replicated")
            : null;
      }
    };
  }

  private String unlessAny(Predicate<LogSpec> reader, String readers) {
    return logs.stream().anyMatch(reader) ? null : "it applies only to " + readers;
  }

  private static boolean isNamed(LogSpec log, String name) {
    return name.equalsIgnoreCase(log.name())
        || log.options().filter(it -> name.equalsIgnoreCase(it.variant().label())).isPresent();
  }

  private static boolean isRatis(LogSpec log) {
    return log.replication().filter(on -> on.ratis() != null).isPresent();
  }
}
