package org.ackmark.bench.profile;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.ProfileException;
import org.ackmark.bench.replicas.Replication;
import org.ackmark.bench.subject.VariantSetup;
import org.ackmark.results.ThreadKind;

/**
 * What a run measures, with all defaults filled in: variants × workloads, in blocks. Immutable.
 * {@link ProfileReader} reads profiles.
 *
 * @param name name of an embedded profile, or of a file without its ending
 * @param claimsFigures whether its figures are valid measurements; false if it only shows that each
 *     variant works
 * @param blocks number of rounds in which every point runs once
 * @param seed seed for the order of points; empty if each run chooses its own
 * @param powerCutsNs time for simulated power cuts of each variant; 0 for none
 * @param leftOut variants and benchmarks that can't run with these options, each with the reason as
 *     the end of a sentence
 */
public record Profile(
    String name,
    String description,
    boolean claimsFigures,
    int blocks,
    OptionalLong seed,
    Limits limits,
    long powerCutsNs,
    Race race,
    List<VariantSetup> variants,
    List<Workload> workloads,
    Map<String, String> leftOut) {

  public Profile {
    variants = List.copyOf(variants);
    workloads = List.copyOf(workloads);
    leftOut = Collections.unmodifiableMap(new LinkedHashMap<>(leftOut)); // keeps the order
  }

  public List<Point> points() {
    return workloads.stream().flatMap(w -> w.points(variants).stream()).toList();
  }

  /** Returns a copy with a seed, which makes its {@code Schedule} repeatable. */
  public Profile withSeed(long chosen) {
    return new Profile(
        name,
        description,
        claimsFigures,
        blocks,
        OptionalLong.of(chosen),
        limits,
        powerCutsNs,
        race,
        variants,
        workloads,
        leftOut);
  }

  /**
   * Returns a copy with only the named variants, in the order of this profile; with all if none is
   * named.
   *
   * @param names labels in this profile, or variants, which select all their labels
   * @throws ProfileException if the profile has no variant of such a name
   */
  public Profile onlyVariants(List<String> names) {
    names.forEach(this::requireVariant);
    List<VariantSetup> kept =
        variants.stream()
            .filter(v -> names.isEmpty() || names.stream().anyMatch(v::isNamed))
            .toList();
    List<String> labels = kept.stream().map(VariantSetup::label).toList();
    List<Workload> left =
        workloads.stream()
            .map(w -> w.withVariants(w.variants().stream().filter(labels::contains).toList()))
            .filter(w -> !w.variants().isEmpty())
            .toList();
    Map<String, String> reasons = new LinkedHashMap<>(leftOut);
    if (!names.isEmpty()) { // the user left out the other variants on purpose
      reasons.keySet().removeIf(each -> Benchmark.labelled(each).isEmpty());
    }
    return new Profile(
        name,
        description,
        claimsFigures,
        blocks,
        seed,
        limits,
        powerCutsNs,
        race,
        kept,
        left,
        reasons);
  }

  public Profile withVariants(List<VariantSetup> others, List<Workload> done) {
    return new Profile(
        name,
        description,
        claimsFigures,
        blocks,
        seed,
        limits,
        powerCutsNs,
        race,
        others,
        done,
        leftOut);
  }

  /** Returns a sentence for each variant or benchmark that was left out. */
  public List<String> notes() {
    return leftOut.entrySet().stream()
        .map(each -> each.getKey() + " is left out: " + each.getValue())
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
    tree.put("figures", figures(claimsFigures()));
    tree.put("blocks", blocks());
    seed().ifPresent(seed -> tree.put("seed", seed));
    tree.put("observation", limits(limits()));
    if (powerCutsNs > 0) {
      tree.put("powerCutsNs", powerCutsNs);
    }
    if (race.finalists() > 0) {
      tree.put("finalists", race.finalists());
    }
    if (race.openLoadPercent() > 0) {
      tree.put("openLoadPercent", race.openLoadPercent());
    }
    tree.put("variants", variants().stream().map(Profile::variant).toList());
    tree.put("workloads", workloads().stream().map(Profile::workload).toList());
    return tree;
  }

  private void requireVariant(String wanted) {
    if (leftOut.containsKey(wanted)) {
      throw new ProfileException(
          "'%s' can't run with these options: %s".formatted(wanted, leftOut.get(wanted)));
    }
    if (variants.stream().noneMatch(v -> v.isNamed(wanted))) {
      List<String> labels = variants.stream().map(VariantSetup::label).toList();
      throw new ProfileException(
          "profile '%s' has no variant '%s'; %s"
              .formatted(name, wanted, NearestName.hint(wanted, labels)));
    }
  }

  static String figures(boolean claimed) {
    return claimed ? "claimed" : "none";
  }

  private static Map<String, Object> limits(Limits limits) {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("timeNs", limits.timeNs());
    tree.put("bytes", limits.bytes());
    tree.put("warmUpNs", limits.warmUpNs());
    if (limits.hasOwnWarmUpBytes()) {
      tree.put("warmUpBytes", limits.warmUpBytes());
    }
    return tree;
  }

  private static Map<String, Object> variant(VariantSetup setup) {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("label", setup.label());
    if (setup.isRatis()) {
      tree.put("primaryMetric", setup.primaryMetric().label());
      return tree;
    }
    tree.put("variant", setup.variant().label());
    tree.put("guarantee", setup.variant().guarantee().name());
    tree.put("primaryMetric", setup.primaryMetric().label());
    Knob.sections().forEach(section -> putSection(tree, section, setup));
    return tree;
  }

  private static void putSection(Map<String, Object> tree, String section, VariantSetup setup) {
    Map<String, Object> knobs = new LinkedHashMap<>();
    Knob.in(section).stream()
        .filter(knob -> knob.readBy(setup.variant()))
        .forEach(knob -> knobs.put(knob.resolvedName(), knob.value(setup.options())));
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
    Parameter.of(benchmark)
        .forEach(each -> tree.put(each.resultName(), each.resolved(workload.values().get(each))));
    if (workload.replicated()) {
      tree.put(
          "replications",
          workload.replications().stream()
              .flatMap(Optional::stream)
              .map(Replication::label)
              .toList());
    }
    return tree;
  }
}
