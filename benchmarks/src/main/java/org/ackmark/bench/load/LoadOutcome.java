package org.ackmark.bench.load;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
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
    return plan.name(variant.subject(), variant.recordBytes());
  }

  private LoadNames names() {
    return LoadNames.of(plan.names().profile(), observations);
  }

  /**
   * Returns whether every variant meets the objective. Inconclusive if a variant was not measured,
   * or, without an objective, none was or the effect of the background I/O is not clear.
   */
  Outcome objective() {
    boolean allTried =
        plan.slo().isEmpty()
            ? !variants.isEmpty() && !BackgroundComparison.anyInconclusive(background)
            : variants.size() == plan.rows();
    Outcome ofRest =
        allTried && answer().sharedMiss().isEmpty() ? Outcome.MET : Outcome.INCONCLUSIVE;
    return Outcome.ofAll(
        Stream.concat(Stream.of(ofRest), objectives().stream().map(Objective::outcome)));
  }
}
