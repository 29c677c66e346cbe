package org.ackmark.bench.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.input.YamlNode.Entry;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.bench.input.YamlNode.Sequence;

/**
 * Applies the {@linkplain Change changes} of a command line to a benchmark profile. A key that
 * begins with {@code workloads.} is set in every workload of the profile that supports that key.
 * Has no side effects.
 */
final class Overrides {
  private static final String WORKLOADS = "workloads";
  private static final String BENCHMARK = "benchmark";
  private static final Mapping NONE = new Mapping(SourceLocation.of("-p"), Map.of());

  /** As many as in an open load, so that filling the store takes no longer than measuring it. */
  private static final Mapping FEW_KEYS = Mapping.of("keys", new Scalar(NONE.place(), "1000"));

  private Overrides() {}

  /** Returns all keys that can be overridden, with dots. */
  static List<String> keys() {
    List<String> keys =
        new ArrayList<>(List.of("blocks", "seed", "primaryMetric", "powerCuts", "variants"));
    keys.addAll(ProfileReader.RACE_KEYS);
    ProfileReader.OBSERVATION_KEYS.forEach(key -> keys.add("observation." + key));
    Knob.ALL.stream().map(Knob::dottedKey).forEach(keys::add);
    Workload.KEYS.forEach(key -> keys.add(WORKLOADS + "." + key));
    return keys;
  }

  static boolean changesWorkloads(Mapping overrides) {
    return overrides.entries().containsKey(WORKLOADS);
  }

  static boolean replicates(Mapping overrides) {
    return new Fields(overrides).node(WORKLOADS).orElse(null) instanceof Mapping workloads
        && new ReplicationReader(new Fields(workloads))
            .quorums().stream().anyMatch(Optional::isPresent);
  }

  /** Returns the options as one mapping, in which later options replace earlier ones. */
  static Mapping read(List<Change> options) {
    return options.stream().map(Overrides::layer).reduce(NONE, Mapping::under);
  }

  static Mapping over(Mapping profile, Mapping overrides) {
    Mapping both = profile.under(overrides.without(WORKLOADS));
    Mapping changed = new Mapping(profile.place(), both.entries());
    Entry ofWorkloads = overrides.entries().get(WORKLOADS);
    Entry workloads = changed.entries().get(WORKLOADS);
    if (ofWorkloads == null || workloads == null) {
      return changed;
    }
    boolean keepsLone =
        new Fields(changed)
            .section("observation", ProfileReader.OBSERVATION_KEYS)
            .node("sustain")
            .isPresent();
    YamlNode each = eachOver(workloads.value(), (Mapping) ofWorkloads.value(), keepsLone);
    return changed.with(WORKLOADS, new Entry(workloads.keyPlace(), each));
  }

  private static Mapping layer(Change change) {
    requireKnown(change.value().place(), change.key());
    return nested(change.key(), change.value());
  }

  private static void requireKnown(SourceLocation place, String key) {
    List<String> keys = keys();
    if (!keys.contains(key)) {
      List<String> sameEnd = keys.stream().filter(k -> k.endsWith("." + key)).toList();
      String hint =
          sameEnd.size() == 1
              ? "did you mean '" + sameEnd.getFirst() + "'?"
              : NearestName.hint(key, keys);
      throw new UsageException(place, "unknown key '" + key + "'; " + hint);
    }
  }

  private static Mapping nested(String key, YamlNode value) {
    int dot = key.indexOf('.');
    return dot < 0
        ? Mapping.of(key, value)
        : Mapping.of(key.substring(0, dot), nested(key.substring(dot + 1), value));
  }

  private static YamlNode eachOver(YamlNode workloads, Mapping overrides, boolean keepsLone) {
    if (!(workloads instanceof Sequence list)) {
      return workloads;
    }
    Entry benchmark = overrides.entries().get(BENCHMARK);
    List<YamlNode> items = list.items().stream().map(item -> turnedInto(benchmark, item)).toList();
    Mapping others = overrides.without(BENCHMARK);
    others.entries().forEach((key, entry) -> requireReader(key, entry, items));
    // Beside commits, puts keep their one size: stored baselines know their points by it.
    Mapping ofPuts =
        items.stream().anyMatch(Overrides::commits) ? others.without("recordSizes") : others;
    // The lone put is a column beside the load that the user changes.
    Mapping ofLone =
        keepsLone && !items.stream().allMatch(Overrides::isLone)
            ? ofPuts.without("writers")
            : ofPuts;
    return new Sequence(
        list.place(),
        items.stream()
            .map(it -> changed(it, commits(it) ? others : isLone(it) ? ofLone : ofPuts))
            .toList());
  }

  private static boolean isLone(YamlNode item) {
    return item instanceof Mapping workload
        && new Fields(workload).many("writers", Rule.text(), List.of()).equals(List.of("1"));
  }

  /** Only commits are replaced, so that {@code --store} leaves a profile's reads and recoveries. */
  private static YamlNode turnedInto(Entry benchmark, YamlNode item) {
    if (benchmark == null || !commits(item)) {
      return item;
    }
    Mapping workload = ((Mapping) item).with(BENCHMARK, benchmark);
    return benchmark(workload).usesStore() ? FEW_KEYS.under(workload) : workload;
  }

  static boolean commits(YamlNode item) {
    return item instanceof Mapping workload && benchmark(workload) == Benchmark.COMMIT;
  }

  private static YamlNode changed(YamlNode item, Mapping overrides) {
    if (!(item instanceof Mapping workload)) {
      return item;
    }
    Mapping read = overrides;
    for (String key : overrides.entries().keySet()) {
      read = benchmark(workload).reads(key) ? read : read.without(key);
    }
    // Each of these two keys replaces the other.
    Mapping kept =
        read.entries().containsKey("recordSizes") ? workload.without("recordBytes") : workload;
    kept = read.entries().containsKey("recordBytes") ? kept.without("recordSizes") : kept;
    return new Mapping(workload.place(), kept.under(read).entries());
  }

  private static void requireReader(String key, Entry entry, List<YamlNode> workloads) {
    if (workloads.stream().noneMatch(w -> w instanceof Mapping m && benchmark(m).reads(key))) {
      throw new UsageException(entry.keyPlace(), "no workload of this profile uses '" + key + "'");
    }
  }

  private static Benchmark benchmark(Mapping workload) {
    return new Fields(workload).required(BENCHMARK, Rule.constant(Benchmark.class));
  }
}
