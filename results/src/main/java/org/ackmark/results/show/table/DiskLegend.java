package org.ackmark.results.show.table;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ackmark.results.judge.machines.Machines;
import org.ackmark.results.judge.machines.Price;
import org.ackmark.results.judge.machines.RankedDisk;

/**
 * Builds the notes and legend below the disk ranking table, for both the terminal and the HTML
 * report.
 */
public final class DiskLegend {
  private DiskLegend() {}

  /** Returns one sentence for each note in a group, with all hosts that it applies to. */
  public static List<String> remarks(Machines.Group group) {
    Map<String, List<String>> hosts = new LinkedHashMap<>();
    for (RankedDisk disk : group.disks()) {
      for (String remark : disk.remarks()) {
        hosts.computeIfAbsent(remark, _ -> new ArrayList<>()).add(disk.disk().host());
      }
    }
    return hosts.entrySet().stream()
        .map(remark -> String.join(", ", remark.getValue()) + ": " + remark.getKey() + ".")
        .toList();
  }

  /** Returns the sentences that explain how to read the table. */
  public static List<String> reading(Machines machines) {
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "Commits/s is shown for one writer and for many, each with the fastest log that survives"
            + " power loss. The lost column shows the data loss in crash tests; it is untested"
            + " without crash results, or if syncs may not reach the disk.");
    if (machines.disks().stream().anyMatch(DiskLegend::lacksPercentile)) {
      sentences.add(
          "An fdatasync percentile is missing where the disk probe took too few samples.");
    }
    if (machines.groups().size() > 1) {
      sentences.add("Disks that were measured in different ways are not ranked together.");
    }
    if (!units(machines).isEmpty()) {
      sentences.add("Per price: commits/s with many writers per unit of price.");
    }
    differentUnits(machines)
        .ifPresent(
            units -> sentences.add("Prices in different units are not comparable: " + units + "."));
    return sentences;
  }

  /** Returns the units of the prices, with commas between them; empty unless they differ. */
  public static Optional<String> differentUnits(Machines machines) {
    List<String> units = units(machines);
    return units.size() > 1 ? Optional.of(String.join(", ", units)) : Optional.empty();
  }

  private static List<String> units(Machines machines) {
    return machines.disks().stream()
        .map(RankedDisk::price)
        .filter(Objects::nonNull)
        .map(Price::unit)
        .distinct()
        .toList();
  }

  private static boolean lacksPercentile(RankedDisk disk) {
    return disk.disk().fdatasync().maxNs() != null && disk.disk().fdatasync().p99Ns() == null;
  }
}
