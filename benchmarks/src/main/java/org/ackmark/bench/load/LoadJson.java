package org.ackmark.bench.load;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ackmark.bench.command.EndedRun;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.answer.LoadCurve;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.show.report.RunSections;
import org.ackmark.results.store.json.JsonText;

/** Renders the results of {@code ackmark load} as JSON. Has no side effects. */
final class LoadJson {
  private LoadJson() {}

  /**
   * Returns one object with the status, the answers, and all observations as in the results.
   *
   * @param outcome has the rate that the search of each log found, which only an objective stores
   */
  static Object of(EndedRun run, LoadOutcome outcome) {
    RunSections sections = run.sections();
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("status", run.status());
    tree.put("results", run.path().toString());
    tree.put(
        "variants", outcome.variants().stream().map(it -> variant(outcome.plan(), it)).toList());
    if (!sections.background().isEmpty()) {
      tree.put("background", sections.background());
    }
    LoadNames names = LoadNames.of(sections.run().profile(), run.observations());
    LoadCurve.comparison(names, run.observations()).ifPresent(it -> tree.put("comparison", it));
    if (!sections.overridden().isEmpty()) {
      tree.put("overriddenSettings", sections.overridden());
    }
    tree.put("observations", run.observations());
    return tree;
  }

  private static Map<String, Object> variant(LoadPlan plan, VariantOutcome outcome) {
    Map<String, Object> tree = new LinkedHashMap<>();
    LogSpec subject = outcome.subject();
    tree.put("variant", subject.name());
    subject.replication().map(Replication::label).ifPresent(on -> tree.put("replication", on));
    if (subject.shards() > 1) {
      tree.put("shards", subject.shards());
    }
    if (plan.recordSizes().size() > 1) {
      tree.put("recordBytes", outcome.recordBytes());
    }
    if (outcome.capacityPerSecond() > 0) {
      tree.put("capacityPerSecond", outcome.capacityPerSecond());
    }
    outcome.slo().ifPresent(slo -> tree.put("slo", slo.toString()));
    outcome.slo().ifPresent(_ -> tree.put("outcome", outcome.outcome()));
    outcome.highestPerSecond().ifPresent(rate -> tree.put("highestPerSecond", rate));
    return tree;
  }

  static String dryRun(LoadPlan plan) {
    Map<String, Object> tree = new LinkedHashMap<>(plan.resolvedTree());
    tree.put("blocks", plan.blocks());
    tree.put("seed", plan.seed());
    LoadEstimate estimate = new LoadEstimate(plan);
    tree.put("timeNs", estimate.timeNs());
    estimate.maxBytes().ifPresent(bytes -> tree.put("maxBytes", bytes));
    tree.put("likelyBytes", estimate.likelyBytes());
    return JsonText.pretty(tree);
  }
}
