package org.ackmark.bench.load;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.judge.answer.BackgroundComparison;
import org.ackmark.results.judge.answer.LoadAnswer;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.model.Objective;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.RunStatus;

/**
 * The results of an {@code ackmark load} run, for all measured logs.
 *
 * @param status whether the run is complete
 * @param results directory of the results
 */
record LoadOutcome(
    LoadPlan plan,
    RunStatus status,
    Path results,
    List<VariantOutcome> variants,
    List<Observation> observations,
    List<BackgroundComparison> background) {

  LoadAnswer answer() {
    return new LoadAnswer(names(), objectives(), observations);
  }

  List<Objective> objectives() {
    boolean sizes = plan.recordSizes().size() > 1;
    return variants.stream().flatMap(it -> it.objective(name(it), sizes).stream()).toList();
  }

  private String name(VariantOutcome variant) {
    return plan.rows().stream()
        .filter(
            it -> it.log().equals(variant.subject()) && it.recordBytes() == variant.recordBytes())
        .map(it -> plan.names().of(it.stored()))
        .findFirst()
        .orElseThrow();
  }

  private LoadNames names() {
    return LoadNames.of(plan.names().profile(), observations);
  }

  Outcome objective() {
    return answer().outcome(background);
  }
}
