package org.ackmark.bench.load;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Slo;
import org.ackmark.results.store.RunDirectory;

/** Reads a stored load of one log at given rates. */
public final class StoredLoad {
  private StoredLoad() {}

  /** Returns the {@code LoadOutcome} that the command had at its end. */
  public static Object outcome(LoadPlan plan, RunDirectory files) {
    List<Observation> observations = files.observations().all();
    List<RateTrial> trials = observations.stream().map(it -> new RateTrial(it, false)).toList();
    OptionalLong found =
        trials.stream().filter(it -> it.meets(Slo.NONE)).mapToLong(it -> it.ratePerSecond()).max();
    VariantOutcome log =
        new VariantOutcome(
            plan.subjects().getFirst(), 0, trials, plan.slo(), found, Optional.empty());
    return new LoadOutcome(plan, List.of(log));
  }
}
