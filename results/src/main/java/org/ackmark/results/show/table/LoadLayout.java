package org.ackmark.results.show.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.results.judge.tradeoff.RowNames;
import org.ackmark.results.judge.tradeoff.Tail;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Terms;
import org.ackmark.results.model.Zoning;
import org.ackmark.results.text.Columns;

/** Groups the rows of one work by their load, and compares the logs under each. Immutable. */
record LoadLayout(List<Tradeoff> all) implements RowLayout {
  @Override
  public Columns<Tradeoff> names(List<Tradeoff> rows) {
    RowNames names = new RowNames(rows.stream().map(Tradeoff::point).toList());
    Columns<Tradeoff> columns = Columns.of(rows).text("log", row -> row.point().variant());
    if (names.replicated()) {
      columns.text("quorum", Tradeoff::quorum);
    }
    optional(columns, "mode", row -> names.mode(Zoning.anywhere(row.point())));
    optional(columns, "leader", row -> Zoning.of(row.point()).map(Zoning::leader).orElse(""));
    optional(columns, "without", row -> Zoning.of(row.point()).map(Zoning::down).orElse(""));
    optional(columns, "arm", row -> Objects.toString(row.arm(), ""));
    return columns;
  }

  private void optional(Columns<Tradeoff> columns, String head, Function<Tradeoff, String> cell) {
    if (all.stream().anyMatch(row -> !cell.apply(row).isEmpty())) {
      columns.text(head, cell);
    }
  }

  @Override
  public Columns<Tradeoff> grouped(Columns<Tradeoff> table) {
    return hasSeveralLoads()
        ? table.grouped(row -> row.point().loadWords())
        : table.grouped(Tradeoff::quorum, _ -> "");
  }

  @Override
  public List<String> metrics(Tail tail) {
    // Beside a corrected p99, a plain p99.9 would often be the lower one.
    String rarest = tail == Tail.PLAIN ? "p99.9" : "";
    return List.of("p50", "predicted p50", tail.words(), rarest, "syncs/commit", "requests/op");
  }

  /** The rows are grouped by their quorum, so it can be the title of each group. */
  @Override
  public Columns<Tradeoff> narrowed(Columns<Tradeoff> table) {
    return hasSeveralLoads() || !table.heads().contains("quorum")
        ? table
        : table
            .without(List.of("quorum"))
            .grouped(row -> row.isAlone() ? Terms.UNREPLICATED : row.quorum() + " replicas");
  }

  private boolean hasSeveralLoads() {
    return all.stream().map(row -> row.point().loadWords()).distinct().count() > 1;
  }

  @Override
  public List<String> leastNeeded() {
    List<String> heads =
        new ArrayList<>(
            List.of(
                "p99.9",
                "predicted p50",
                "p50",
                "guarantee",
                "95% CI",
                "ratio",
                "1-writer p50",
                "requests/op",
                LimitNotes.HEAD));
    if (all.stream().allMatch(row -> row.point().shards() == 1)) {
      heads.addFirst("syncs/commit");
    }
    return heads;
  }

  @Override
  public Optional<String> ratioKey() {
    return Optional.of("ratio: throughput relative to the first row, compared block by block.")
        .filter(_ -> all.stream().anyMatch(TableKey::isPut));
  }
}
