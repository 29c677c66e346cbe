package org.ackmark.results.show.table;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Fault;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Quantities;

/** Explains the rows in which a replica has a fault. Pure. */
final class FaultNotes {
  private FaultNotes() {}

  static List<String> of(List<Tradeoff> rows) {
    if (rows.stream().anyMatch(Tradeoff::mixesFault)) {
      return List.of(
          "These rows include the time without the fault, so they understate its effect. The report"
              + " draws the throughput over time.");
    }
    List<Tradeoff> faulty = rows.stream().filter(row -> row.healthy() != null).toList();
    if (faulty.isEmpty()) {
      return List.of();
    }
    List<String> notes = new ArrayList<>();
    notes.add(
        faulty.stream()
            .map(FaultNotes::meaning)
            .distinct()
            .collect(
                Collectors.joining(
                    "; ",
                    "A fault's row shows only the time in which one follower has it: ",
                    ".")));
    faulty.stream()
        .filter(row -> kind(row).equals("back") && !row.loses().broken())
        .map(FaultNotes::afterRestart)
        .forEach(notes::add);
    if (faulty.stream().anyMatch(row -> row.perSecond() > row.healthyPerSecond())) {
      notes.add(
          "A fault can raise the rate here, because that replica leaves the shared disk and CPUs to"
              + " the others.");
    }
    return List.copyOf(notes);
  }

  private static String kind(Tradeoff row) {
    return Fault.of(row.point()).orElseThrow().kind();
  }

  private static String meaning(Tradeoff row) {
    return switch (kind(row)) {
      case "slow" -> "slow = its disk is delayed by 20 ms";
      case "back" -> "back = killed, until it is restarted";
      default -> kind(row) + " = killed";
    };
  }

  private static String afterRestart(Tradeoff row) {
    Double rate = row.summary().metrics().get(Metric.AFTER_FAULT_PER_SECOND.label());
    return "After the restart, %s %s."
        .formatted(
            row.title(),
            rate == null
                ? "was not measured; raise observation.time"
                : "had " + Quantities.rate(rate) + " " + Throughput.unit(row.summary()));
  }
}
