package org.ackmark.bench.profile;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.subject.Sharding;

/**
 * Reads a benchmark profile and the profiles that it extends. Each error is a {@link
 * UsageException} with the source location. Thread-safe. Blocks only while reading small files.
 */
public final class ProfileReader {
  static final List<String> OBSERVATION_KEYS =
      List.of(
          "time",
          "bytes",
          "warmUp",
          "warmUpBytes",
          "keptWarmUp",
          "rehearsal",
          "ratisWarmUp",
          "sustain");
  static final List<String> RACE_KEYS = List.of("finalists", "openLoadPercent");

  private static final Rule<Boolean> FIGURES = Rule.choice(List.of(true, false), Profile::figures);
  private static final Rule<WarmUp> WARM_UP =
      text ->
          text.equalsIgnoreCase("auto")
              ? WarmUp.AUTO
              : WarmUp.fixed(Rule.between("0s", "1h").read(text));
  private static final String EXTENDS = "extends";

  private ProfileReader() {}

  public static List<String> embedded() {
    return ProfileSource.EMBEDDED;
  }

  /** Returns the keys that an override may change, such as {@code group.maxDelay}. */
  public static List<String> overrideKeys() {
    return Overrides.keys();
  }

  public static Profile read(String nameOrPath) {
    return read(nameOrPath, List.of());
  }

  /**
   * Reads a profile and applies overrides.
   *
   * @param nameOrPath name of an embedded profile, or a path, which contains a slash or ends with
   *     {@code .yaml} or {@code .yml}
   * @param overrides each {@code key=value}, with dots between the key's parts and commas between
   *     the values of a list; they replace the values in the profile
   */
  public static Profile read(String nameOrPath, List<String> overrides) {
    return read(nameOrPath, Change.parse(overrides), List.of());
  }

  /** Reads a profile, and adds those of the {@code wanted} built-in variants that it lacks. */
  public static Profile read(String nameOrPath, List<Change> overrides, List<String> wanted) {
    ProfileSource source = named(nameOrPath);
    Mapping changes = Overrides.read(overrides);
    Mapping tree = Overrides.over(merged(source, List.of()), changes);
    return profile(source.name(), tree, changes, wanted);
  }

  /** Returns whether a profile sets replicated logs beside the same logs alone. */
  public static boolean comparesWithAlone(String nameOrPath) {
    return workloadsOf(nameOrPath)
        .anyMatch(each -> new ReplicationReader(new Fields(each)).alone());
  }

  /** Returns whether a profile's file, or a file that it extends, sets the number of blocks. */
  public static boolean fixesBlocks(String nameOrPath) {
    return fixesBlocks(named(nameOrPath));
  }

  private static boolean fixesBlocks(ProfileSource source) {
    Fields fields = new Fields(source.read(), keys());
    return source.file() != null
        && (fields.node("blocks").isPresent()
            || fields.one(EXTENDS, name -> fixesBlocks(base(name, source)), false));
  }

  public static boolean hasCommits(String nameOrPath) {
    return workloadsOf(nameOrPath).anyMatch(Overrides::commits);
  }

  private static Stream<Mapping> workloadsOf(String nameOrPath) {
    return workloadsOf(new Fields(merged(named(nameOrPath), List.of())));
  }

  private static Stream<Mapping> workloadsOf(Fields profile) {
    return profile.node("workloads").stream()
        .flatMap(all -> Fields.items("workloads", all).stream())
        .map(item -> item.mapping("a workload"));
  }

  private static ProfileSource named(String nameOrPath) {
    try {
      return ProfileSource.named(nameOrPath, Path.of(""));
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
  }

  private static Mapping merged(ProfileSource source, List<ProfileSource> extending) {
    Mapping own = source.read();
    Fields fields = new Fields(own, keys());
    if (fields.node(EXTENDS).isEmpty()) {
      return own;
    }
    List<ProfileSource> chain = new ArrayList<>(extending);
    chain.add(source);
    ProfileSource base = fields.required(EXTENDS, name -> base(name, source));
    requireNoCycle(chain, base, fields.placeOf(EXTENDS));
    return merged(base, chain).under(own).without(EXTENDS);
  }

  private static ProfileSource base(String name, ProfileSource source) {
    try {
      return ProfileSource.named(name, source.directory());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("names the " + e.getMessage(), e);
    }
  }

  private static void requireNoCycle(
      List<ProfileSource> chain, ProfileSource base, SourceLocation place) {
    if (chain.contains(base)) {
      String cycle =
          Stream.concat(chain.stream(), Stream.of(base))
              .map(ProfileSource::title)
              .collect(Collectors.joining(" extends "));
      throw new UsageException(place, "profile inheritance has a cycle: " + cycle);
    }
  }

  static List<String> keys() {
    String first = "description figures extends blocks seed primaryMetric observation powerCuts";
    List<String> keys = new ArrayList<>(List.of(first.split(" ")));
    keys.addAll(RACE_KEYS);
    keys.addAll(Knob.sections());
    keys.addAll(List.of("variants", "workloads"));
    return keys;
  }

  private static Profile profile(
      String name, Mapping tree, Mapping overrides, List<String> wanted) {
    Fields fields = new Fields(tree, keys());
    String description = fields.one("description", Rule.text(), "");
    boolean showsResults = fields.one("figures", FIGURES, true);
    int blocks = fields.one("blocks", Rule.count(1, 1_000), 1);
    OptionalLong seed =
        fields.one(
            "seed",
            Rule.wholeNumber(0, Rule.MAX_WHOLE).map(OptionalLong::of),
            OptionalLong.empty());
    Fields observation = fields.section("observation", OBSERVATION_KEYS);
    Limits limits = limits(observation);
    VariantReader reader = new VariantReader(tree, overrides);
    List<ProfileEntry> variants = reader.read(fields.requiredNode("variants"), wanted);
    Map<String, String> leftOut = new LinkedHashMap<>();
    List<String> guests = wanted.stream().filter(label -> !isRun(label, fields)).toList();
    List<Workload> workloads =
        workloads(fields, new WorkloadReader(variants, leftOut, guests), blocks, overrides);
    return new Profile(
        name,
        description,
        showsResults,
        blocks,
        seed,
        limits,
        observation.given().stream()
            .filter(key -> !ProfileSource.isBuiltIn(observation.placeOf(key)))
            .collect(Collectors.toSet()),
        observation.one("keptWarmUp", Rule.between("0s", "1h"), 0L),
        observation.one("rehearsal", Rule.between("0s", "1h"), 0L),
        fields.one("powerCuts", Rule.between("0s", "1h"), 0L),
        fields.one("finalists", Rule.count(0, 1_000), 0),
        fields.many("openLoadPercent", Rule.count(0, 100), List.of()).stream()
            .filter(percent -> percent > 0)
            .sorted()
            .toList(),
        run(variants, workloads),
        workloads,
        leftOut);
  }

  private static boolean isRun(String variant, Fields profile) {
    return workloadsOf(profile)
        .map(Fields::new)
        .flatMap(workload -> workload.many("variants", Rule.text(), List.of(variant)).stream())
        .anyMatch(variant::equalsIgnoreCase);
  }

  private static Limits limits(Fields observation) {
    Rule<Long> size = Rule.between("1MiB", "1TiB");
    Limits given =
        new Limits(
            observation.one("time", Rule.between("1ms", "1h"), Limits.DEFAULT.timeNs()),
            observation.one("bytes", size, Limits.DEFAULT.bytes()),
            observation.one("warmUp", WARM_UP, Limits.DEFAULT.warmUp()));
    return given
        .withWarmUpBytes(observation.one("warmUpBytes", size, given.warmUpBytes()))
        .withRatisWarmUp(observation.one("ratisWarmUp", WARM_UP, given.warmUp()))
        .withSustainNs(observation.one("sustain", Rule.between("0s", "24h"), 0L));
  }

  /**
   * Reads the workloads.
   *
   * @param overrides may replicate all workloads, and those that can't be are left out; or may make
   *     one a part of the earlier ones, which is then left out too
   */
  private static List<Workload> workloads(
      Fields fields, WorkloadReader reader, int blocks, Mapping overrides) {
    List<ProfileEntry> variants = reader.variants();
    Map<String, String> leftOut = reader.leftOut();
    boolean replicated = Overrides.replicates(overrides);

    BigInteger points = BigInteger.ZERO;
    List<Workload> workloads = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    Set<String> used = new HashSet<>();
    for (YamlNode item : fields.requiredItems("workloads")) {
      Workload workload = reader.read(item);
      points = points.add(workload.size());
      Axes.require(points, blocks, item.place());
      List<Point> own = workload.points(variants);
      if (!Overrides.changesWorkloads(overrides)) {
        own.forEach(point -> requireNew(ids, point, item.place()));
      } else if (!own.isEmpty() && !ids.addAll(own.stream().map(Point::id).toList())) {
        continue;
      }
      used.addAll(workload.variants());
      if (replicated && !workload.replicated()) {
        leftOut.put(workload.benchmark().label(), "it does not support replication");
      } else {
        workloads.add(workload);
      }
    }
    used.addAll(leftOut.keySet());
    if (workloads.stream().allMatch(each -> each.engines().isEmpty())) { // they use no variant
      variants.forEach(variant -> requireUsed(used, variant, fields.placeOf("workloads")));
    }
    requireWriters(workloads);
    workloads.removeIf(
        it -> it.lacksWriters() && it.measuredShards().count() == 0); // nothing to compare
    return workloads.stream().filter(w -> !w.variants().isEmpty()).toList();
  }

  private static void requireWriters(List<Workload> workloads) {
    workloads.stream()
        .flatMapToLong(it -> it.numbers(Parameter.SHARDS))
        .filter(shards ->
            shards > 1
                && workloads.stream()
                    .flatMapToLong(Workload::measuredShards)
                    .noneMatch(it -> it == shards))
        .max()
        .ifPresent(shards -> {
          throw Sharding.withoutWriters(shards);
        });
  }

  private static List<ProfileEntry> run(List<ProfileEntry> variants, List<Workload> workloads) {
    return variants.stream()
        .filter(variant -> workloads.stream().anyMatch(w -> w.variants().contains(variant.label())))
        .toList();
  }

  private static void requireNew(Set<String> ids, Point point, SourceLocation place) {
    if (!ids.add(point.id())) {
      throw new UsageException(
          place,
          "this workload repeats the configuration '" + point.id() + "' of an earlier workload");
    }
  }

  private static void requireUsed(Set<String> used, ProfileEntry variant, SourceLocation place) {
    if (!used.contains(variant.label())) {
      throw new UsageException(place, "no workload runs variant '" + variant.label() + "'");
    }
  }
}
