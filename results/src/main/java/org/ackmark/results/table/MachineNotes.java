package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.ackmark.results.Cost;
import org.ackmark.results.CpuLoss;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Metric;
import org.ackmark.results.Replication;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.tradeoff.Tradeoff;

/** Says how the machine shapes the rows of a table. Pure. */
public final class MachineNotes {

  private static final int MAX_NAMED = 2;
  private static final double BUSY_CORES = 0.25;

  /** Syncs per commit from which a log counts as sharing none. */
  private static final double EACH_COMMIT = 0.9;

  private static final double WHOLE_CORE = 0.9;

  private MachineNotes() {}

  /**
   * Returns a sentence for replicas that share a machine or their syncs, and one each for falls, a
   * busy load generator and pauses.
   */
  public static List<String> of(List<Tradeoff> rows) {
    List<String> notes = new ArrayList<>();
    if (rows.stream()
        .flatMap(row -> Replication.of(row.point()).stream())
        .anyMatch(it -> it.replicas() > 1 && !it.placement().equals("hosts"))) {
      notes.add("The replicas share this machine's disk and CPUs; --ssh gives each its own.");
    }
    List<String> falls =
        rows.stream()
            .filter(row -> row.fall() != null)
            .map(row -> row.name() + " " + row.fall().words())
            .toList();
    if (!falls.isEmpty()) {
      notes.add("v fell, and has its lower rate: " + Phrases.first(MAX_NAMED, "; ", falls) + ".");
    }
    named(rows, MachineNotes::grows, rows.size())
        .ifPresent(names -> notes.add("The log grows, and pays for no cleaning: " + names + "."));
    named(rows, MachineNotes::fillsGeneratorsCore, MAX_NAMED)
        .ifPresent(names -> notes.add("The load generator's one core limits " + names + "."));
    named(rows, row -> rows.stream().anyMatch(alone -> sharesSyncsUnlike(row, alone)), MAX_NAMED)
        .map("The replicas of %s fell behind, and shared syncs to catch up."::formatted)
        .ifPresent(notes::add);
    List<Tradeoff> paused =
        rows.stream()
            .filter(
                row -> row.summary().trusted() && pausedPercent(row) > CpuLoss.SMALL_LOST_PERCENT)
            .sorted(Comparator.comparingDouble(MachineNotes::pausedPercent).reversed())
            .toList();
    Groups.by(
            paused,
            row -> CpuLoss.withheldBy(Summary.used(row.observations()).getFirst()),
            Tradeoff::name)
        .forEach((who, names) ->
            notes.add(
                "Kept as a cost: %s paused %s."
                    .formatted(
                        who, Phrases.first(MAX_NAMED, ", ", names.stream().distinct().toList()))));
    return notes;
  }

  private static Optional<String> named(List<Tradeoff> rows, Predicate<Tradeoff> which, int max) {
    List<String> names = rows.stream().filter(which).map(Tradeoff::name).distinct().toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(Phrases.first(max, ", ", names));
  }

  private static boolean grows(Tradeoff row) {
    return row.observations().getFirst().knobs().value(CrashedLog.GROWS).equals(Optional.of(true));
  }

  private static boolean fillsGeneratorsCore(Tradeoff row) {
    long busy =
        Summary.used(row.observations()).stream()
            .filter(it -> Metric.GENERATOR_CPU_NS.of(it).orElse(0) > WHOLE_CORE * it.durationNs())
            .count();
    return 2 * busy > row.summary().used();
  }

  /** Returns whether a log that syncs each commit when alone made fewer syncs on W replicas. */
  private static boolean sharesSyncsUnlike(Tradeoff row, Tradeoff alone) {
    Double syncs = row.summary().cost().syncsPerCommit();
    return syncs != null
        && row.point().guarantee() == Guarantee.POWER_LOSS
        && Replication.of(row.point())
            .filter(on -> syncs < EACH_COMMIT * on.writeQuorum())
            .isPresent()
        && Replication.of(alone.point()).isEmpty()
        && alone.point().variant().equals(row.point().variant())
        && alone.point().writers() == row.point().writers()
        && Objects.requireNonNullElse(alone.summary().cost().syncsPerCommit(), 0.0) >= EACH_COMMIT;
  }

  /**
   * A row that mostly waits for its disk is not slowed by losing a share of its little CPU time.
   */
  private static double pausedPercent(Tradeoff row) {
    Cost cost = row.summary().cost();
    double busy =
        cost.cpuNsPerCommit() == null
            ? 1
            : Math.min(1, cost.cpuNsPerCommit() * cost.commitsPerSecond() / 1e9 / BUSY_CORES);
    return busy
        * Summary.used(row.observations()).stream()
            .map(it -> it.conditions().lostCpuPercent())
            .filter(Objects::nonNull)
            .mapToDouble(Double::doubleValue)
            .average()
            .orElse(0);
  }
}
