package org.ackmark.results.judge.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.ackmark.results.judge.tradeoff.RowLoss;
import org.ackmark.results.judge.tradeoff.Survival;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Zoning;

/**
 * What a user may require of a log. Immutable.
 *
 * @param words its name in JSON
 * @param condition the start of a sentence that ends with a choice
 * @param power the most that a power loss on all machines may lose; null for anything
 * @param machine whether a machine may stay away or reboot, after which writes must be able to go
 *     on
 */
record Need(String words, String condition, RowLoss power, boolean machine) {
  /** More would make the answer too long; the table shows every row. */
  private static final int MAX = 4;

  /** Returns the needs for which these rows were made, the strictest first. */
  static List<Need> of(List<Tradeoff> rows) {
    List<Need> needs = new ArrayList<>();
    List<Tradeoff> safestFirst =
        rows.stream().sorted(Comparator.comparing(Tradeoff::loses, Survival.ORDER)).toList();
    List<Tradeoff> synced =
        safestFirst.stream()
            .filter(row -> row.point().guarantee() == Guarantee.POWER_LOSS)
            .toList();
    List<Tradeoff> unsynced =
        safestFirst.stream()
            .filter(row -> !synced.contains(row) && row.point().guarantee() != Guarantee.NOTHING)
            .toList();
    RowLoss nothing =
        new RowLoss(RowLoss.Extent.NONE, null, null, null, RowLoss.Check.UNTESTED, 0, null, null);
    if (!synced.isEmpty()) {
      needs.add(new Need("To survive a power loss", "To survive a power loss", nothing, false));
    }
    if (synced.stream().anyMatch(Need::survivesMachine)) {
      needs.add(
          new Need(
              "To survive a machine loss too", "To also survive a machine failure", nothing, true));
    }
    List<RowLoss> losses = unsynced.stream().map(row -> row.loses().powerLoss()).toList();
    for (List<RowLoss> alike : Groups.by(losses, RowLoss::maxNs).values()) {
      RowLoss most = alike.getLast();
      if (most.maxNs() != null) {
        String time = Quantities.exactTime(most.maxNs());
        needs.add(
            new Need(
                "If " + time + " may be lost",
                "If a power loss may cost the last " + time + " of writes",
                most,
                false));
      }
    }
    if (unsynced.stream().anyMatch(Need::survivesMachine)) {
      needs.add(
          new Need(
              "To survive only a machine loss",
              "If only the failure of one machine matters",
              null,
              true));
    }
    if (unsynced.stream().anyMatch(row -> row.loses().powerLoss().maxNs() == null)) {
      needs.add(
          new Need("If only the process can crash", "If only process crashes matter", null, false));
    }
    return needs.stream().limit(MAX).toList();
  }

  boolean metBy(Tradeoff row) {
    return Zoning.of(row.point()).map(Zoning::down).isEmpty()
        && row.loses().processCrash().nothing()
        && cells(row).stream().noneMatch(cell -> cell.check() == RowLoss.Check.FLAWED)
        && (!machine || survivesMachine(row))
        && (power == null || RowLoss.ORDER.compare(row.loses().powerLoss(), power) <= 0);
  }

  /** Returns the cells on which the choice of this row rests. */
  List<RowLoss> cells(Tradeoff row) {
    RowLoss worst = power == null ? row.loses().processCrash() : row.loses().powerLoss();
    return machine ? List.of(worst, row.loses().mayFail().loss()) : List.of(worst);
  }

  private static boolean survivesMachine(Tradeoff row) {
    return row.loses().mayFail().machines() > 0;
  }
}
