package org.ackmark.bench.profile;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;

/**
 * A benchmark profile, which defines the log variants and workloads to measure and how often to
 * repeat the measurements. {@link ProfileReader} reads it from YAML and fills in all defaults.
 * Immutable.
 *
 * @param name the name of a built-in profile, or the name of the profile's file without the
 *     extension
 * @param showsResults whether the results are valid measurements; false for a profile that only
 *     checks that each log variant works
 * @param blocks the number of rounds; each round measures every configuration once
 * @param seed the random seed for the order of the measurements; empty if each run chooses its own
 *     seed
 * @param chosenLimits the keys of {@code observation} that the user set, and not a built-in profile
 * @param keptWarmUpNs the minimum warm-up time of the JVMs that are reused for all measurements of
 *     replicated logs; 0 to start new JVMs for each measurement
 * @param rehearsalNs how long a new JVM may run its points unrecorded before its first measurement;
 *     if positive, all JVMs are kept and each later warm-up is short
 * @param powerCutsNs how long to simulate power cuts for each log variant; 0 to skip the simulation
 * @param finalists if positive, the first round measures every configuration of every third-party
 *     log, and later rounds measure only this number of the fastest configurations for each
 *     workload. If 0, all rounds measure every third-party log in its default configuration
 * @param openLoadPercents the rates of an open-loop load test that follows the last round, as
 *     percentages of the highest throughput of any third-party log; empty to skip that test
 * @param variants the log variants. Replication engines such as Apache Ratis are not listed here,
 *     but in the workloads that use them
 * @param leftOut the log variants and benchmarks that can't run with the given options, each with a
 *     clause that gives the reason
 */
@RecordBuilder
public record Profile(
    String name,
    String description,
    boolean showsResults,
    int blocks,
    OptionalLong seed,
    Limits limits,
    Set<String> chosenLimits,
    long keptWarmUpNs,
    long rehearsalNs,
    long powerCutsNs,
    int finalists,
    List<Integer> openLoadPercents,
    List<ProfileEntry> variants,
    List<Workload> workloads,
    Map<String, String> leftOut)
    implements ProfileBuilder.With {

  /** A lone put beside a heavier load is measured only for its median. */
  private static final long LONE_WINDOW_NS = 100_000_000;

  /** Its median has no interval, so only one in so many blocks measures it. */
  private static final int LONE_EVERY_BLOCKS = 3;

  /** More than a store can write, so that no window of a cleaned one ends early. */
  private static final long MAX_BYTES_PER_NS = 16;

  public Profile {
    chosenLimits = Set.copyOf(chosenLimits);
    variants = List.copyOf(variants);
    workloads = List.copyOf(workloads);
    leftOut = Collections.unmodifiableMap(new LinkedHashMap<>(leftOut)); // keeps the order
  }

  /** Returns the single logs that the profile lists, which is all but the engines. */
  public List<LogSpec> logs() {
    return variants.stream().map(ProfileEntry::log).toList();
  }

  /** Returns the names of all logs: the built-in ones, the engines, and the third-party logs. */
  public List<String> labels() {
    return perLog(ProfileEntry::label, label -> label);
  }

  /** Returns the labels of the engines that it measures, such as Apache Ratis. */
  public List<String> engines() {
    return workloads.stream().flatMap(w -> w.engines().stream()).distinct().toList();
  }

  /** Returns a value for each log, in the order that stored runs have. */
  private <T> List<T> perLog(Function<ProfileEntry, T> ofEntry, Function<String, T> ofEngine) {
    List<T> all = new ArrayList<>(variants.stream().map(ofEntry).toList());
    int builtIn = (int) logs().stream().filter(log -> log.provider().isEmpty()).count();
    all.addAll(builtIn, engines().stream().map(ofEngine).toList());
    return all;
  }

  public List<Point> points() {
    // An override can make workloads equal, and a block must hold each point only once.
    return workloads.stream().flatMap(w -> w.points(variants).stream()).distinct().toList();
  }

  /** Returns the log of a point as it is without shards. */
  public LogSpec unsharded(Point point) {
    return point.log().shards() == 1
        ? point.log()
        : logs().stream()
            .filter(it -> it.name().equals(point.log().name()))
            .findFirst()
            .orElseThrow();
  }

  /** Returns the limits at which a point's window and its warm-up end. */
  public Limits limitsOf(Point point) {
    if (!limits.sustains(point)) {
      return limits;
    }
    long timeNs = isLone(point) ? Math.min(LONE_WINDOW_NS, limits.timeNs()) : limits.timeNs();
    LimitsBuilder timed = limits.with().timeNs(timeNs);
    if (point.log().grows()) {
      return timed.bytes(limits.growthBytes()).warmUpBytes(limits.bytes()).build();
    }
    long bytes = Math.max(limits.bytes(), MAX_BYTES_PER_NS * timeNs);
    return timed.bytes(bytes).warmUpBytes(bytes).build();
  }

  /** Returns whether a block, counted from 0, measures a point. */
  public boolean measures(int block, Point point) {
    int step = Math.min(blocks, LONE_EVERY_BLOCKS);
    return !isLone(point) || block % step == step / 2;
  }

  /** Returns how many of the blocks from this one on measure a point. */
  public int windowsFrom(int block, Point point) {
    return (int) IntStream.range(block, blocks).filter(it -> measures(it, point)).count();
  }

  /** Returns a copy without the single writers that only add a column to a heavier load. */
  public Profile withoutLoneWriters() {
    return withWorkloads(
        workloads.stream()
            .filter(it -> !it.points(variants).stream().allMatch(this::isLone))
            .toList());
  }

  /** Returns a copy without the larger quorums of each workload. */
  public Profile onFewestReplicas() {
    return withWorkloads(workloads.stream().map(Workload::onFewestReplicas).toList());
  }

  private boolean isLone(Point point) {
    return limits.sustains(point)
        && point.writers() == 1
        && point.threadKind() != ThreadKind.CALLBACKS
        && !point.hasFault()
        && workloads.stream()
                .flatMap(it -> it.values().get(Parameter.WRITERS).stream())
                .distinct()
                .count()
            == 2;
  }

  public boolean sustains() {
    return points().stream().anyMatch(limits::sustains);
  }

  /** Returns a copy with a seed, which makes its {@code Schedule} repeatable. */
  public Profile withSeed(long chosen) {
    return withSeed(OptionalLong.of(chosen));
  }

  /**
   * Returns a copy with only the named variants, in the order of this profile; with all if none is
   * named.
   *
   * @param names labels in this profile, or variants, which select all their labels
   * @throws UsageException if the profile has no variant of such a name
   */
  public Profile onlyVariants(List<String> names) {
    names.forEach(this::requireVariant);
    List<ProfileEntry> kept =
        variants.stream()
            .filter(v -> names.isEmpty() || names.stream().anyMatch(v::isNamed))
            .toList();
    List<String> labels = new ArrayList<>(kept.stream().map(ProfileEntry::label).toList());
    engines().stream().filter(each -> names.isEmpty() || names.contains(each)).forEach(labels::add);
    List<Workload> left =
        workloads.stream()
            .map(w -> w.withVariants(w.variants().stream().filter(labels::contains).toList()))
            .filter(w -> !w.variants().isEmpty())
            .toList();
    Map<String, String> reasons = new LinkedHashMap<>(leftOut);
    if (!names.isEmpty()) { // the user left out the other variants on purpose
      reasons.keySet().removeIf(each -> Benchmark.labelled(each).isEmpty());
    }
    return with().variants(kept).workloads(left).leftOut(reasons).build();
  }

  /** Returns whether a workload can run on this third-party log, or on its store. */
  public boolean takes(LogProvider log) {
    return workloads.stream().anyMatch(workload -> workload.takes(log, limits.sustainNs() > 0));
  }

  /** Returns a copy in which each workload that can run on third-party logs also runs on these. */
  public Profile withForeignLogs(Collection<LogProvider> providers) {
    List<ProfileEntry> all = new ArrayList<>(variants);
    boolean core = limits.sustainNs() > 0;
    providers.stream()
        .map(core ? LogSpec::underCoreStore : LogSpec::of)
        .forEach(log ->
            all.add(new ProfileEntry(log, ProfileEntry.DEFAULT_METRIC, log.name(), Set.of())));
    return withVariants(all)
        .withWorkloads(workloads.stream().map(w -> w.withForeignLogs(providers, core)).toList());
  }

  /** Returns whether a workload has background I/O in bursts. */
  public boolean hasBackground() {
    return workloads.stream().anyMatch(w -> !w.backgrounds().isEmpty());
  }

  /** Returns a copy in which each background I/O also runs in a second directory. */
  public Profile withSecondDirectory() {
    return withWorkloads(workloads.stream().map(Workload::withSecondDirectory).toList());
  }

  /** Returns a sentence for each variant or benchmark that was left out. */
  public List<String> notes() {
    Stream<String> idleShards =
        workloads.stream()
            .filter(Workload::lacksWriters)
            .limit(1)
            .map(_ -> "rows with fewer writers than shards are left out");
    Stream<String> onlyAlone =
        variants.stream()
            .filter(entry ->
                workloads.stream()
                    .anyMatch(w ->
                        w.replicated()
                            && w.variants().contains(entry.label())
                            && !w.replicates(entry.log())))
            .map(entry ->
                entry.label()
                    + " runs only unreplicated: "
                    + (entry.log().hasFiles()
                        ? "a third-party log can't be replicated"
                        : "add --level received to replicate it"));
    return Stream.concat(
            leftOut.entrySet().stream()
                .map(each -> each.getKey() + " is left out: " + each.getValue()),
            Stream.concat(onlyAlone, idleShards))
        .toList();
  }

  /**
   * Returns the profile as maps, lists, texts and numbers, for storing with results. Durations are
   * in nanoseconds and sizes in bytes.
   */
  public Map<String, Object> resolvedTree() {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("name", name());
    tree.put("description", description());
    tree.put("figures", figures(showsResults()));
    tree.put("blocks", blocks());
    seed().ifPresent(seed -> tree.put("seed", seed));
    tree.put("observation", observation());
    if (powerCutsNs > 0) {
      tree.put("powerCutsNs", powerCutsNs);
    }
    if (finalists > 0) {
      tree.put("finalists", finalists);
    }
    if (!openLoadPercents.isEmpty()) {
      tree.put(
          "openLoadPercent",
          openLoadPercents.size() == 1 ? openLoadPercents.getFirst() : openLoadPercents);
    }
    tree.put("variants", perLog(Profile::variant, Profile::engine));
    tree.put("workloads", workloads().stream().map(Profile::workload).toList());
    return tree;
  }

  private void requireVariant(String wanted) {
    if (leftOut.containsKey(wanted)) {
      throw new UsageException(
          "'%s' can't run with these options: %s".formatted(wanted, leftOut.get(wanted)));
    }
    if (!labels().contains(wanted) && variants.stream().noneMatch(v -> v.isNamed(wanted))) {
      throw new UsageException(
          "profile '%s' has no variant '%s'; %s"
              .formatted(name, wanted, NearestName.hint(wanted, allLabels())));
    }
  }

  /** A variant that the profile lacks can be named too. */
  private List<String> allLabels() {
    return Stream.concat(labels().stream(), Variant.labels().stream()).distinct().toList();
  }

  static String figures(boolean claimed) {
    return claimed ? "claimed" : "none";
  }

  private Map<String, Object> observation() {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("timeNs", limits.timeNs());
    tree.put("bytes", limits.bytes());
    limits.warmUp().putInto(tree, "warmUp");
    if (keptWarmUpNs > 0) {
      tree.put("keptWarmUpNs", keptWarmUpNs);
    }
    if (rehearsalNs > 0) {
      tree.put("rehearsalNs", rehearsalNs);
    }
    if (limits.sustainNs() > 0) {
      tree.put("sustainNs", limits.sustainNs());
    }
    if (limits.hasOwnWarmUpBytes()) {
      tree.put("warmUpBytes", limits.warmUpBytes());
    }
    if (!limits.ratisWarmUp().equals(limits.warmUp())) {
      limits.ratisWarmUp().putInto(tree, "ratisWarmUp");
    }
    return tree;
  }

  private static Map<String, Object> engine(String label) {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("label", label);
    tree.put("primaryMetric", ProfileEntry.DEFAULT_METRIC.label());
    return tree;
  }

  private static Map<String, Object> variant(ProfileEntry entry) {
    WalOptions options = MeasuredLog.storedOptions(entry.log());
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("label", entry.label());
    tree.put("variant", options.variant().label());
    tree.put("guarantee", options.variant().guarantee().name());
    tree.put("primaryMetric", entry.primaryMetric().label());
    Knob.sections().forEach(section -> putSection(tree, section, options));
    return tree;
  }

  private static void putSection(Map<String, Object> tree, String section, WalOptions options) {
    Map<String, Object> knobs = new LinkedHashMap<>();
    Knob.in(section).stream()
        .filter(knob -> knob.readBy(options.variant()))
        .forEach(knob -> knobs.put(knob.resolvedName(), knob.value(options)));
    if (!knobs.isEmpty()) {
      tree.put(section, knobs);
    }
  }

  private static Map<String, Object> workload(Workload workload) {
    Map<String, Object> tree = new LinkedHashMap<>();
    Benchmark benchmark = workload.benchmark();
    tree.put("benchmark", benchmark.label());
    tree.put("variants", workload.variants());
    List<String> kinds = workload.threadKinds().stream().map(ThreadKind::label).toList();
    if (benchmark.hasWriters()) {
      tree.put("threadKind", kinds);
    }
    Parameter.of(benchmark).stream()
        .filter(each -> each.isStored(workload.values().get(each)))
        .forEach(each -> tree.put(each.resultName(), each.resolved(workload.values().get(each))));
    if (!workload.backgrounds().isEmpty()) {
      tree.put("backgroundPlaces", workload.places().stream().map(BackgroundPlace::label).toList());
    }
    if (workload.replicated()) {
      tree.put(
          "replications",
          workload.replications().stream()
              .flatMap(Optional::stream)
              .map(Replication::label)
              .map(label ->
                  workload.ownLevel() ? label.replace("synced", ReplicationReader.OWN) : label)
              .toList());
      if (workload.alone()) {
        tree.put(ReplicationReader.ALONE, "on");
      }
    }
    return tree;
  }
}
