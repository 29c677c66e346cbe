package org.ackmark.bench.profile;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.ReplicaHosts;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Logs;

/** Finds the logs that the options of {@code ackmark load} name. */
public final class LoadSubjects {
  /**
   * The embedded profile that contains every variant. Its segments are as small as in other runs.
   */
  private static final String ALL_VARIANTS = "standard";

  private static final List<String> KNOB_SECTIONS = List.of("log.", "group.", "async.");

  private LoadSubjects() {}

  /**
   * Returns the logs to measure.
   *
   * @param names names of variants, and of providers of third-party logs
   * @param overrides settings of the variants
   * @param replication how to replicate the variants, as keys of a profile's workloads; empty for
   *     single logs
   * @param foreignLogs names of providers of third-party logs, which may also be among the variants
   * @throws UsageException if a variant or a setting is wrong, or the replicas can't be loaded like
   *     this
   */
  public static List<LogSpec> named(
      List<String> names,
      List<Change> overrides,
      List<Change> replication,
      List<String> foreignLogs,
      Optional<Hosts> hosts) {

    if (!foreignLogs.isEmpty() && !replication.isEmpty()) {
      throw new UsageException(
          "a log given with --log can't be replicated; omit --quorum and the other replication"
              + " options");
    }
    for (Change change : replication) {
      boolean ofLog = change.texts().stream().allMatch("log"::equalsIgnoreCase);
      if (change.key().matches("workloads.(protocol|hedging)") && !ofLog) {
        throw new UsageException(
            change.typed() + ": load measures only the protocol log; use ackmark run quorum");
      }
    }
    List<String> variants = names.stream().filter(name -> !foreignLogs.contains(name)).toList();
    List<LogSpec> subjects = new ArrayList<>();
    if (!variants.isEmpty()) {
      String typed = "--variant " + String.join(",", names);
      List<Change> keys = new ArrayList<>();
      keys.add(Change.of(typed, "variants", String.join(",", variants)));
      keys.addAll(replication);
      keys.addAll(overrides);
      Profile profile = ProfileReader.read(ALL_VARIANTS, keys, List.of()).onlyVariants(variants);
      profile.points().stream().map(point -> point.log()).distinct().forEach(subjects::add);
      subjects.forEach(each -> requireLoadable(each.replication(), hosts));
    } else if (!overrides.isEmpty()) {
      throw new UsageException(
          overrides.getFirst().typed() + " has no effect on a third-party log");
    }
    foreignLogs.forEach(name -> subjects.add(Logs.required(name)));
    return subjects;
  }

  /** Returns the variant and the settings behind the label of each log that a list has made. */
  public static Map<String, Object> varied(List<LogSpec> logs, List<String> overrides) {
    List<String> listed =
        Change.parse(overrides).stream()
            .filter(it -> it.texts().size() > 1)
            .map(Change::key)
            .toList();
    Map<String, Object> varied = new LinkedHashMap<>();
    for (LogSpec log : logs) {
      Map<String, String> texts = log.options().map(KnobTexts::of).orElse(Map.of());
      Map<String, String> settings = new LinkedHashMap<>();
      listed.stream()
          .filter(texts::containsKey)
          .forEach(key -> settings.put(key.substring(key.indexOf('.') + 1), texts.get(key)));
      if (!settings.isEmpty()) {
        String variant = log.options().orElseThrow().variant().label();
        varied.put(log.name(), new TreeMap<>(Map.of("variant", variant, "settings", settings)));
      }
    }
    return varied;
  }

  private static void requireLoadable(Optional<Replication> replication, Optional<Hosts> hosts) {
    ReplicaHosts.require(replication, hosts);
    if (replication.filter(each -> each.fault() != Fault.NONE).isPresent()) {
      throw new UsageException(
          "--fault can't be combined with load, which measures a steady state; use ackmark quorum"
              + " run quorum-faults");
    }
  }

  /** Refuses a key of a profile that is no setting of a log. */
  public static void requireKnob(Change change) {
    String key = change.key();
    List<String> knobs =
        ProfileReader.overrideKeys().stream()
            .filter(each -> KNOB_SECTIONS.stream().anyMatch(each::startsWith))
            .toList();
    if (ProfileReader.overrideKeys().contains(key) && !knobs.contains(key)) {
      throw new UsageException(
          "-p %s is not a log setting; this command accepts %s"
              .formatted(key, String.join(", ", knobs)));
    }
  }
}
