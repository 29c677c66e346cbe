package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.ackmark.results.CpuLoss;
import org.ackmark.results.Replication;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.tradeoff.Tradeoff;

/** Says how the machine shapes the rows of a table. Pure. */
public final class MachineNotes {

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
    List<Tradeoff> paused =
        rows.stream()
            .filter(row -> pausedPercent(row) > CpuLoss.SMALL_LOST_PERCENT)
            .sorted(Comparator.comparingDouble(MachineNotes::pausedPercent).reversed())
            .toList();
    Groups.by(
            paused,
            row -> CpuLoss.withheldBy(Summary.used(row.observations()).getFirst()),
            Tradeoff::name)
        .forEach((who, names) ->
            notes.add(
                "Pauses by %s count against %s."
                    .formatted(
                        who, Phrases.first(MAX_NAMED, ", ", names.stream().distinct().toList()))));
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
