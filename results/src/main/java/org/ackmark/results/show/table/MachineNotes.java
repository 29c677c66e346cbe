package org.ackmark.results.show.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.tradeoff.MachineSpeed;
import org.ackmark.results.judge.tradeoff.RowNames;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.CpuLoss;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Mark;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;

/** Says how the machine shapes the rows of a table. Pure. */
public final class MachineNotes {

  private static final int MAX_NAMED = 2;
  private static final double BUSY_CORES = 0.25;

  /** Syncs per commit from which a log counts as sharing none. */
  private static final double EACH_COMMIT = 0.9;

  private MachineNotes() {}

  /**
   * Returns what a reader must know before using the rates. Notes that only explain them, and that
   * the user can do nothing about, need {@code verbose}.
   */
  public static List<String> of(List<Tradeoff> rows, boolean verbose) {
    List<String> notes = new ArrayList<>();
    // If sharing limits a row, its cell and the sentence of its ratio say so.
    if (rows.stream()
        .filter(row -> verbose || row.sharing().isEmpty())
        .anyMatch(row -> Replication.sharingMachine(row.point()) > 1)) {
      notes.add("Replicas share this machine; on other hosts (--ssh) their ratios will differ.");
    }
    List<String> falls =
        rows.stream()
            .filter(row -> row.fall() != null)
            .map(row -> name(row, rows) + " " + row.fall().words())
            .toList();
    if (!falls.isEmpty()) {
      notes.add(
          Mark.DROPPED.note(
              "throughput dropped repeatedly, so the lower rate is shown: "
                  + Phrases.first(MAX_NAMED, "; ", falls)
                  + "."));
    }
    MachineSpeed.note(rows).ifPresent(notes::add);
    rows.stream()
        .filter(row -> row.dropCheck() != null && row.dropCheck().isMuchFaster())
        .forEach(row ->
            notes.add(
                "The table may understate %s, which sustained %s puts/s; --time gives longer measurements."
                    .formatted(row.title(), Quantities.rate(row.sustainedPerSecond()))));
    logs(rows, row -> row.nearsDiskLimit() && row.hasSustainedRate())
        .ifPresent(logs ->
            notes.add(
                "Where "
                    + logs
                    + " saturates the disk, its rate is from one to three longer runs; a"
                    + " single run has no confidence interval."));
    named(rows, Tradeoff::unchecked, MAX_NAMED)
        .map(
            "may not last, and is neither compared with lasting rates nor recommended: %s."
                ::formatted)
        .map(Mark.UNRELIABLE::note)
        .ifPresent(notes::add);
    named(rows, row -> row.outrunsDisk() && !row.hasSustainedRate() && !row.unchecked(), MAX_NAMED)
        .ifPresent(names ->
            notes.add(
                "Only a rough rate, because the disk fell behind and no valid sustained run"
                    + " followed: "
                    + names
                    + "."));
    if (rows.stream()
        .anyMatch(row -> row.summary().metrics().containsKey(Metric.WITHOUT_EPOLL.label()))) {
      notes.add(
          "Replicas ran without epoll, and may be slower for it. On Linux, set TMPDIR to a"
              + " directory that is not mounted noexec.");
    }
    named(rows, MachineNotes::grows, rows.size())
        .ifPresent(
            names -> notes.add("The log grows, and never deletes old records: " + names + "."));
    notes.addAll(
        ShardNotes.of(
            rows.stream().flatMap(row -> Summary.used(row.observations()).stream()).toList(),
            verbose));
    named(
            rows,
            row -> verbose && rows.stream().anyMatch(alone -> sharesSyncsUnlike(row, alone)),
            MAX_NAMED)
        .map("Replicas fell behind, and shared syncs to catch up: %s."::formatted)
        .ifPresent(notes::add);
    List<Tradeoff> paused =
        rows.stream()
            .filter(
                row -> row.summary().trusted() && pausedPercent(row) > CpuLoss.SMALL_LOST_PERCENT)
            .filter(row -> verbose || CpuLoss.byQuota(Summary.used(row.observations()).getFirst()))
            .sorted(Comparator.comparingDouble(MachineNotes::pausedPercent).reversed())
            .toList();
    Groups.by(
            paused,
            row -> CpuLoss.withheldBy(Summary.used(row.observations()).getFirst()),
            Tradeoff::title)
        .forEach((who, names) ->
            notes.add(
                "The results include the time for which %s paused %s."
                    .formatted(
                        who, Phrases.first(MAX_NAMED, ", ", names.stream().distinct().toList()))));
    return notes;
  }

  /** The steps of a sweep have one title. */
  private static String name(Tradeoff row, List<Tradeoff> rows) {
    boolean shared =
        rows.stream()
            .anyMatch(it -> it.title().equals(row.title()) && !it.point().equals(row.point()));
    return shared && (row.fall() != null || row.unchecked())
        ? new RowNames(rows.stream().map(Tradeoff::point).toList()).withLoad(row.point())
        : row.title();
  }

  private static Optional<String> named(List<Tradeoff> rows, Predicate<Tradeoff> which, int max) {
    List<String> names =
        rows.stream().filter(which).map(row -> name(row, rows)).distinct().toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(Phrases.first(max, ", ", names));
  }

  private static Optional<String> logs(List<Tradeoff> rows, Predicate<Tradeoff> which) {
    return rows.stream()
        .filter(which)
        .map(row -> row.point().variant())
        .distinct()
        .reduce((a, b) -> a + " or " + b);
  }

  private static boolean grows(Tradeoff row) {
    return row.observations().getFirst().knobs().value(CrashedLog.GROWS).equals(Optional.of(true));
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
