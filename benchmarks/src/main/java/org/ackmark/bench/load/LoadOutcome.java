package org.ackmark.bench.load;

import java.util.List;
import org.ackmark.results.model.Objective;

/** What the search of each log has found. The run stores it as its {@link #objectives}. */
record LoadOutcome(LoadPlan plan, List<VariantOutcome> variants) {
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
}
