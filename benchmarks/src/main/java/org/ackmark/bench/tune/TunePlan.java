package org.ackmark.bench.tune;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.engine.Pace;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.load.LoadPlan;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.replicas.MeasuredRoutes;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.text.Wrapping;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;

/**
 * The inputs and time budget of an {@code ackmark tune} run, fixed before the disk is measured.
 * Immutable.
 *
 * @param workload the open loop that each setting runs; its log is a placeholder
 * @param inUse the log configuration that the user currently runs; empty if the user did not
 *     specify it
 * @param seed the random seed for the send times of the records
 */
record TunePlan(
    SessionOptions session,
    Requirement requirement,
    long budgetNs,
    Point workload,
    Optional<WalOptions> inUse,
    List<LogProvider> foreign,
    ChosenVariants chosen,
    long seed,
    List<CrashResult> crashes,
    Set<String> knownFlaws,
    List<Change> fixed,
    List<Sharding> shardings) {
  private static final int COLUMNS = 80;
  private static final int INDENT = 4;

  /**
   * Checks that the search can succeed.
   *
   * @throws UsageException if there is no objective, or too little time
   */
  void requirePossible() {
    if (requirement.slo().isEmpty() && requirement.ratePerSecond().isEmpty()) {
      throw new UsageException(
          "no objective given; specify a latency limit such as --slo 'p99<2ms', a rate such as"
              + " --rate 20k/s, or both");
    }
    if (requirement
        .replicas()
        .filter(it -> it.each().allMatch(one -> one.losesOnlyCopy(requirement.crash())))
        .isPresent()) {
      throw new UsageException(
          "with W = 1, one failed machine can take the only copy; try --quorum '2 of 3'");
    }
    if (candidates().tried().isEmpty()) {
      RuledOut last = candidates().ruledOut().getLast();
      throw new UsageException(
          "these options leave nothing to try; %s: %s"
              .formatted(last.candidate().title(), last.reason()));
    }
    if (!budget().fits()) {
      throw new UsageException(
          "--time %s is too short: tuning must search and then retest the two best settings %s times, which takes about %s here"
              .formatted(
                  Quantity.ofNs(budgetNs),
                  TimeBudget.MIN_BLOCKS,
                  Quantities.duration(budget().minNs())));
    }
  }

  /** Returns the settings to try on a device of which nothing is known. */
  Candidates candidates() {
    return chosen.among(
        Candidates.of(
            requirement,
            new Candidates.Facts(0, null, workload.writers()).fixing(fixed, shardings),
            inUse,
            foreign));
  }

  /**
   * Returns the candidates once the routes to real hosts are known, which determine the worst zone.
   */
  Candidates candidates(Candidates.Facts facts, MeasuredRoutes routes) {
    return chosen.among(
        Candidates.of(requirement.with(routes), facts.fixing(fixed, shardings), inUse, foreign));
  }

  int recordBytes() {
    return Math.toIntExact(workload.recordBytes());
  }

  boolean store() {
    return workload.benchmark().usesStore();
  }

  /** Returns about how many bytes a fast disk writes if the search takes all its time. */
  private long likelyBytes() {
    return (long)
        candidates().tried().stream()
            .map(it -> new Pace(workload.onShardsOf(it.log()), DiskSpeed.TYPICAL))
            .mapToDouble(pace ->
                pace.bytes(
                    (double)
                        requirement.ratePerSecond().orElse((long) (pace.capacityPerSecond() / 2)),
                    (double) budgetNs))
            .average()
            .orElseThrow();
  }

  boolean hasAlternatives() {
    return shardings.size() > 1
        || requirement.replicas().filter(it -> !it.alternatives().isEmpty()).isPresent();
  }

  TimeBudget budget() {
    return new TimeBudget(requirement, budgetNs, workload.scenario());
  }

  LoadPlan loads() {
    return LoadPlan.on(
            session, workload, candidates().tried().stream().map(Candidate::log).toList())
        .ratesPerSecond(requirement.ratePerSecond().stream().boxed().toList())
        .slo(requirement.slo())
        .windowNs(budget().blockWindowNs())
        .warmUp(WarmUp.AUTO)
        .seed(seed)
        .cleansAll(true)
        .build();
  }

  /** Returns the plan as maps, lists, texts and numbers, for storing with results. */
  Map<String, Object> tree() {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("requirement", requirement.toString());
    if (requirement.replicas().isPresent()) {
      ReplicaTerms on = requirement.replicas().get();
      tree.put("placement", on.placement().label());
      tree.putAll(on.link().parameters());
      if (on.zones().isPresent()) {
        tree.put(
            "layouts",
            on.layouts().stream().map(it -> it.zoning(on.writes()).parameters()).toList());
      }
    }
    tree.put("budgetNs", budgetNs);
    tree.put("recordBytes", recordBytes());
    tree.putAll(loads().parameters());
    tree.put("threads", workload.threadKind().label());
    tree.put("writers", workload.writers());
    if (!loads().shards().isEmpty()) {
      tree.put("shards", loads().shards());
    }
    inUse.map(WalOptions::settings).ifPresent(setting -> tree.put("inUse", setting));
    tree.put("settings", candidates().tried().stream().map(Candidate::title).toList());
    tree.put("knobs", knobs());
    return tree;
  }

  /** Returns the knobs that may be searched; the probe of the device can rule some out. */
  private List<String> knobs() {
    Candidates candidates = candidates();
    return Stream.concat(candidates.tried().stream(), candidates.withCoarseKnobs().stream())
        .flatMap(each -> candidates.space().knobs(each).stream())
        .distinct()
        .sorted()
        .map(SearchKnob::key)
        .toList();
  }

  /** Returns what the search will do, in a few lines. */
  List<String> summary() {
    List<String> lines = new ArrayList<>(Wrapping.lines("tune: " + requirement, COLUMNS, INDENT));
    String verified =
        hasAlternatives()
            ? " for each " + (shardings.size() > 1 ? "number of shards" : "quorum")
            : budget().reservedFinalists() == 1 ? "" : " two";
    lines.addAll(
        Wrapping.lines(
            "searches the settings of %s, verifies the best%s; at most %s"
                .formatted(
                    Quantities.count(candidates().tried().size(), "log"),
                    verified,
                    Quantities.duration(budgetNs)),
            COLUMNS,
            INDENT));
    lines.add(
        "on a fast disk about %s written in that time".formatted(Quantities.size(likelyBytes())));
    loads().needsInWords().ifPresent(lines::add);
    if (!foreign.isEmpty() && !store()) {
      lines.add("plus a minute or two for each crash test that a setting of yours still needs");
    }
    loads()
        .parameters()
        .forEach((name, value) ->
            lines.addAll(Wrapping.lines("  " + name + ": " + value, COLUMNS, INDENT)));
    return lines;
  }

  /** Returns the summary, every setting, and why the others need no trial. */
  String text() {
    List<String> lines = new ArrayList<>(summary());
    Candidates candidates = candidates();
    for (Candidate each : candidates.tried()) {
      lines.add("  " + each.title() + (each.inUse() ? ", in use" : ""));
    }
    if (!knobs().isEmpty()) {
      lines.add("  parameters: " + String.join(", ", knobs()));
    }
    for (RuledOut out : candidates.ruledOut()) {
      lines.add("  not " + out.candidate().title() + ": " + out.reason());
    }
    return String.join(System.lineSeparator(), lines) + System.lineSeparator();
  }

  String json() {
    Map<String, Object> tree = tree();
    tree.put("seed", seed);
    tree.put("timeNs", budgetNs);
    tree.put("likelyBytes", likelyBytes());
    return JsonText.pretty(tree);
  }
}
