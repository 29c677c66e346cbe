package org.ackmark.results.judge.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/**
 * Compares the write throughput of three replicated stores: Ackmark's own, Apache Ratis and etcd.
 * All use the same load and quorum. The output also describes the work that Ratis and etcd do but
 * Ackmark's store omits. Immutable.
 */
public record StoreComparison(List<Tradeoff> rows) {
  /** The name of the metric for the share of the CPU time that a separate client took. */
  public static final String CLIENT_CPU_PERCENT = Metric.CLIENT_CPU_PERCENT.label();

  public static final String TITLE = "Put throughput compared with other replicated stores";

  private static final String LOG = "log";
  private static final String RATIS = "ratis";
  private static final String ETCD = "etcd";

  /** Finds the stores that were compared. There are none if several loads or builds qualify. */
  public static StoreComparison of(List<Tradeoffs> tables) {
    List<Tradeoff> measured =
        Tradeoffs.allRows(tables).stream()
            .filter(each -> each.arm() == null && each.point().benchmark().equals("store-put"))
            .filter(each -> !each.isAlone())
            .filter(each -> each.summary().cost().commitsPerSecond() != null)
            .filter(each -> List.of(LOG, RATIS, ETCD).contains(protocol(each)))
            .sorted(Comparator.comparingDouble(Tradeoff::perSecond).reversed())
            .toList();
    List<List<Tradeoff>> compared =
        Groups.by(measured, StoreComparison::load).values().stream()
            .filter(alike -> alike.stream().map(StoreComparison::protocol).distinct().count() > 1)
            .toList();
    return new StoreComparison(compared.size() == 1 ? compared.getFirst() : List.of());
  }

  private static List<Object> load(Tradeoff row) {
    return List.of(Work.of(row.summary()), row.point().writersLabel(), replication(row).label());
  }

  private static Replication replication(Tradeoff row) {
    return Replication.of(row.point()).orElseThrow();
  }

  private static String protocol(Tradeoff row) {
    return replication(row).protocol();
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  public Columns<?> columns() {
    return Columns.of(rows)
        .text("store", StoreComparison::name)
        .number("puts/s", row -> Quantities.rate(row.perSecond()))
        .number("over the blocks", StoreComparison::range)
        .number("CPU/put", row -> Quantities.time(row.summary().cost().cpuNsPerCommit()))
        .number("syncs/put", row -> Quantities.ratio(row.summary().cost().syncsPerCommit()));
  }

  private static String name(Tradeoff row) {
    return switch (protocol(row)) {
      case LOG -> "Ackmark " + row.point().variant();
      case ETCD -> ETCD + row.knob(ThirdPartyComparison.VERSION).map(v -> " " + v).orElse("");
      default -> Replication.protocolOf(row.point());
    };
  }

  private static String range(Tradeoff row) {
    if (!row.hasReliableRate()) {
      return "not valid";
    }
    DoubleSummaryStatistics rates = row.rates().stream().mapToDouble(it -> it).summaryStatistics();
    return rates.getCount() == 1
        ? "one block"
        : Quantities.rate(rates.getMin()) + " to " + Quantities.rate(rates.getMax());
  }

  /** Returns a paragraph on how to read the table, and one on each other store in it. */
  public List<String> differences() {
    List<String> said = new ArrayList<>();
    said.add(
        "CPU time and syncs are totals over all processes, which share this machine. Ackmark does"
            + " less: it elects no leader, its replicas are fixed, and only its leader applies the"
            + " puts.");
    row(RATIS)
        .ifPresent(_ ->
            said.add(
                "Ratis elects a leader, adds and removes replicas, and applies each put on every"
                    + " replica. Its writers run in the leader's process."));
    row(ETCD).map(StoreComparison::ofEtcd).ifPresent(said::add);
    return said;
  }

  private static String ofEtcd(Tradeoff etcd) {
    Double share = etcd.summary().metrics().get(CLIENT_CPU_PERCENT);
    return "etcd elects a leader, adds and removes members, keeps every revision in a second synced"
        + " store on each member, and serves watches and leases. Only etcd's writers send"
        + " each put across a socket, so the comparison is unequal"
        + (share == null
            ? "."
            : ": the client used " + Math.round(share) + " % of etcd's CPU/put.");
  }

  private Optional<Tradeoff> row(String protocol) {
    return rows.stream().filter(row -> protocol(row).equals(protocol)).findFirst();
  }

  /** Returns the comparison; empty if there is none. */
  public Document document() {
    if (isEmpty()) {
      return new Document();
    }
    Document text = new Document().heading(TITLE);
    text.table(columns());
    text.line("");
    differences().forEach(text::paragraph);
    return text;
  }
}
