package org.ackmark.bench.profile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;

/**
 * Reads the workloads of a benchmark profile, and determines which log variants can run each
 * workload. Not thread-safe.
 *
 * @param leftOut collects the log variants that can't run a workload, each with the reason
 * @param guests variants that the user asked for and no workload names; they run all that they can
 */
record WorkloadReader(
    List<ProfileEntry> variants, Map<String, String> leftOut, List<String> guests) {
  Workload read(YamlNode item) {
    Fields fields = new Fields(item.mapping("a workload"), Workload.KEYS);
    Benchmark benchmark = fields.required("benchmark", Rule.constant(Benchmark.class));
    fields.given().stream()
        .filter(key -> !benchmark.reads(key))
        .forEach(key ->
            fields.refuseIfGiven(key, "has no effect on benchmark '" + benchmark.label() + "'"));
    List<Optional<Replication>> replications = new ReplicationReader(fields).read(benchmark);
    List<Replication> replicated = replications.stream().flatMap(Optional::stream).toList();
    boolean ownLevel = new ReplicationReader(fields).ownLevel();
    List<String> run =
        ownLevel
            ? variants(benchmark, fields)
            : reachable(replicated, fields, variants(benchmark, fields));
    Map<Parameter<?>, List<?>> values = new HashMap<>();
    Parameter.ALL.forEach(each -> values.put(each, each.read(fields)));
    if (!replicated.isEmpty() && !values.get(Parameter.SHARDS).equals(List.of(1L))) {
      throw new UsageException(fields.placeOf(Parameter.SHARDS.key()), Sharding.NO_REPLICAS);
    }
    if (values.get(Parameter.SNAPSHOTS).contains(1L)
        && (replicated.stream().anyMatch(on -> on.protocol() != Protocol.LOG)
            || run.stream().anyMatch(this::isWithoutFiles))) {
      fields.refuseIfGiven(
          Parameter.SNAPSHOTS.key(),
          "needs a log that has files; omit it, or other protocols and variant 'memory'");
    }
    for (SizeMix sizes : Parameter.RECORD_SIZES.read(fields)) {
      if (fields.given().contains(Parameter.RECORD_BYTES.key())) {
        fields.refuseIfGiven(Parameter.RECORD_SIZES.key(), "replaces 'recordBytes'; give only one");
      }
      values.put(Parameter.RECORD_BYTES, List.of(sizes.meanBytes()));
    }
    if (!values.get(Parameter.BACKGROUND).isEmpty()) {
      boolean steady = !values.get(Parameter.BACKGROUND_WRITER).equals(List.of(0L));
      if (steady || replicated.stream().anyMatch(on -> on.fault() != Fault.NONE)) {
        String other = steady ? "'backgroundWriter'" : "a fault";
        fields.refuseIfGiven(
            Parameter.BACKGROUND.key(), "can't be combined with " + other + "; give only one");
      }
    }
    return new Workload(
        benchmark,
        keepers(run, replications),
        fields.many(
            "threadKind", Rule.constant(benchmark.threadKinds()), List.of(ThreadKind.PLATFORM)),
        values,
        replications,
        // A profile whose logs all sync keeps the hash that it has with the level 'synced'.
        ownLevel && (fields.given().contains("level") || !allSync(run)),
        List.of(BackgroundPlace.BESIDE),
        fields.one("thirdParty", Rule.choice(List.of(true, false), on -> on ? "on" : "off"), true));
  }

  /** Returns the labels of the variants, of engines, or of both, depending on the replications. */
  private static List<String> keepers(List<String> run, List<Optional<Replication>> replications) {
    boolean own =
        replications.stream().anyMatch(each -> each.filter(Replication::onEngine).isEmpty());
    return Stream.concat(own ? run.stream() : Stream.of(), Workload.enginesOf(replications))
        .toList();
  }

  /** Returns the variants that reach the level of the replications. Fails if there are none. */
  private List<String> reachable(List<Replication> replicated, Fields fields, List<String> run) {
    Optional<Level> beyond =
        replicated.stream()
            .filter(each -> !each.onEngine() && each.quorum().level() != Level.RECEIVED)
            .map(each -> each.quorum().level())
            .findFirst();
    List<String> unable = run.stream().filter(this::isWithoutFiles).toList();
    if (beyond.isEmpty() || unable.isEmpty()) {
      return run;
    }
    String why = "has no files, so it can't acknowledge at level '" + Label.of(beyond.get()) + "'";
    if (unable.size() == run.size()) {
      throw new UsageException(
          fields.placeOf("quorum"),
          "variant '%s' %s; choose another variant or level".formatted(unable.getFirst(), why));
    }
    unable.forEach(label -> leftOut.put(label, "it " + why));
    return run.stream().filter(label -> !unable.contains(label)).toList();
  }

  private List<String> variants(Benchmark benchmark, Fields fields) {
    List<String> here =
        variants.stream().flatMap(it -> Stream.of(it.listedAs(), it.label())).distinct().toList();
    List<String> wanted = new ArrayList<>(fields.many("variants", label(here), here));
    guests.stream()
        .filter(it -> !benchmark.needsFiles() || !isWithoutFiles(it))
        .forEach(wanted::add);
    List<String> run =
        variants.stream()
            .filter(it -> wanted.contains(it.listedAs()) || wanted.contains(it.label()))
            .map(ProfileEntry::label)
            .toList();
    if (benchmark.needsFiles() && run.stream().anyMatch(this::isWithoutFiles)) {
      throw new UsageException(
          fields.place(),
          "benchmark '%s' needs files, but variant '%s' writes none; list only the other variants under 'variants'"
              .formatted(benchmark.label(), Variant.MEMORY.label()));
    }
    return run;
  }

  // a valid variant that this profile lacks is no error: the profile may extend another one
  private static Rule<String> label(List<String> here) {
    return Rule.choice(
        Stream.concat(here.stream(), Variant.labels().stream()).distinct().toList(),
        label -> label);
  }

  private boolean allSync(List<String> run) {
    return variants.stream()
        .filter(it -> run.contains(it.label()) && it.log().provider().isEmpty())
        .allMatch(it -> it.log().level() == Level.SYNCED);
  }

  private boolean isWithoutFiles(String label) {
    return variants.stream().anyMatch(v -> v.label().equals(label) && !v.log().hasFiles());
  }
}
