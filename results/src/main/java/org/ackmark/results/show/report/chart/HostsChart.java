package org.ackmark.results.show.report.chart;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.table.HostTable;
import org.ackmark.results.text.Columns;

/** Draws the hosts of a replicated log and the links between them, and marks the bottleneck. */
final class HostsChart extends Chart<Summary> {
  private static final int MAX_PANELS = 2;

  HostsChart() {
    super(
        "hosts",
        "Hosts and links",
        "Each box is a host, with the mean time of its syncs and the use of its disk and CPUs. Each"
            + " line is the link from the leader to a follower, with its use and its idle round"
            + " trip. Lag is the number of records by which a follower was behind at the end.",
        MAX_PANELS,
        "that wait for the most");
  }

  /** Puts a setting whose bottleneck is on one host before those without. */
  @Override
  public List<Summary> panels(RunView run) {
    List<Summary> rows = run.points().stream().map(PointResult::summary).toList();
    return HostTable.mostDemandingFirst(rows).stream()
        .sorted(Comparator.comparing(row -> row.limit() == null || row.limit().host() == null))
        .toList();
  }

  @Override
  public String message(List<Summary> panels) {
    Summary first = panels.getFirst();
    Limit limit = first.limit();
    if (limit != null && limit.host() != null) {
      return "The bottleneck of %s is %s".formatted(title(first), limit.words());
    }
    return HostUse.problems(first.hosts())
        .map(which -> "A host was lost: " + which)
        .orElse("No single host was found to limit " + title(first));
  }

  private static String title(Summary row) {
    String rate =
        row.point().offeredPerSecond() > 0
            ? " at " + (long) row.point().offeredPerSecond() + "/s"
            : "";
    return PointResult.named(row.point()) + rate;
  }

  @Override
  public Columns<HostUse> numbers(Summary row) {
    return HostTable.of(row.hosts())
        .number(
            "round trip",
            host -> host.roundTripNs() == null ? "" : Quantities.time(host.roundTripNs()))
        .text("setting", _ -> title(row));
  }

  @Override
  public Picture picture(List<Summary> panels, AllRuns<Summary> all) {
    Stream<HostDiagram> diagrams =
        panels.stream()
            .map(it -> new HostDiagram(title(it) + ", writers " + it.point().writersLabel(), it));
    return new Picture().plots(2, diagrams.toList());
  }
}
