package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.ackmark.results.Replication;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.tradeoff.Tradeoff;

/** Says how the machine shapes the rows of a table. Pure. */
public final class MachineNotes {
  /** Rows that provoke no pauses lost at most 1.7 % in the recorded runs. */
  private static final double MIN_PAUSED_PERCENT = 5;

  private static final int MAX_NAMED = 2;

  private MachineNotes() {}

  /** Returns a sentence for replicas that share a machine, and one for pauses. */
  public static List<String> of(List<Tradeoff> rows) {
    List<String> notes = new ArrayList<>();
    if (rows.stream()
        .flatMap(row -> Replication.of(row.point()).stream())
        .anyMatch(it -> it.replicas() > 1 && !it.placement().equals("hosts"))) {
      notes.add("The replicas share this machine's disk and CPUs; --ssh gives each its own.");
    }
    List<String> paused =
        rows.stream()
            .filter(row -> pausedPercent(row) >= MIN_PAUSED_PERCENT)
            .sorted(Comparator.comparingDouble(MachineNotes::pausedPercent).reversed())
            .map(Tradeoff::name)
            .distinct()
            .toList();
    if (!paused.isEmpty()) {
      notes.add(
          "Pauses by the hypervisor count as a cost of %s."
              .formatted(Phrases.first(MAX_NAMED, ", ", paused)));
    }
    return notes;
  }

  private static double pausedPercent(Tradeoff row) {
    return Summary.used(row.observations()).stream()
        .map(it -> it.conditions().lostCpuPercent())
        .filter(Objects::nonNull)
        .mapToDouble(Double::doubleValue)
        .average()
        .orElse(0);
  }
}
