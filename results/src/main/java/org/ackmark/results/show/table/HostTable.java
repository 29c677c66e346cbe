package org.ackmark.results.show.table;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Mark;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/** The table with a row for each host of a replicated log. */
public final class HostTable {
  private HostTable() {}

  public static Columns<HostUse> of(List<HostUse> hosts) {
    return Columns.of(hosts)
        .marked(host -> Mark.FAILED.when(host.problem() != null))
        .text("host", host -> host.host() + (host.equals(hosts.getFirst()) ? " (leader)" : ""))
        .number("sync", cell(HostUse::syncNs, Quantities::time))
        .number("reply", cell(HostUse::replyNs, Quantities::time))
        .number("lag", cell(HostUse::lagRecords, lag -> Quantities.number(Math.round(lag))))
        .number("disk", cell(HostUse::diskBusyPercent, HostTable::percent))
        .number(
            "link/s",
            cell(HostUse::linkBytesPerSecond, bytes -> Quantities.size(Math.round(bytes))))
        .number("link", cell(HostUse::linkPercent, HostTable::percent))
        .number("CPU", cell(HostUse::cpuPercent, HostTable::percent))
        .leastNeeded("link/s", "reply");
  }

  public static boolean isNamed(HostUse host, Limit limit) {
    return limit != null && host.host().equals(limit.host());
  }

  public static String percent(double percent) {
    return Math.round(percent) + " %";
  }

  private static Function<HostUse, String> cell(
      Function<HostUse, Double> field, Function<Double, String> words) {
    return host -> Optional.ofNullable(field.apply(host)).map(words).orElse("");
  }

  /** Returns the table of one measurement, after a blank line and a title. */
  static Document document(String what, List<HostUse> hosts) {
    return new Document(2)
        .space()
        .paragraph("hosts at " + what + "; lag is in records")
        .table(of(hosts));
  }

  /** Returns the rows that have hosts, those that wait for the most first. */
  public static List<Summary> mostDemandingFirst(List<Summary> summaries) {
    Comparator<Replication> byDemand =
        Comparator.comparingInt((Replication it) -> Replication.LEVELS.indexOf(it.level()))
            .thenComparingInt(Replication::replicas)
            .thenComparingInt(Replication::writeQuorum);
    return summaries.stream()
        .filter(summary -> summary.hosts() != null && Replication.of(summary.point()).isPresent())
        .sorted(
            Comparator.comparing((Summary it) -> Replication.of(it.point()).orElseThrow(), byDemand)
                .thenComparingInt(it -> it.point().writers())
                .reversed())
        .toList();
  }
}
