package org.ackmark.results.report.chart;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.Tiles;
import org.ackmark.results.report.svg.Tiles.Tile;
import org.ackmark.results.report.view.PointResult;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.summary.Throughput;
import org.ackmark.results.text.Columns;

/** Draws heat maps of throughput by replica count (N), write quorum (W) and durability level. */
final class QuorumChart extends Chart<QuorumChart.Group> {
  /** One quorum and its operations per second. */
  record Cell(Replication quorum, double perSecond, PointResult point) {
    boolean valid() {
      return !point.unreliable() && perSecond > 0;
    }

    boolean reads() {
      return Throughput.ofReads(point.summary());
    }

    /** Returns a sentence such as "2 of 3 replicas acknowledge 23,400 writes a second". */
    String sentence() {
      return reads()
          ? "%s of %s replicas serve %s reads a second"
              .formatted(quorum.readQuorum(), quorum.replicas(), Quantities.rate(perSecond))
          : "%s acknowledge %s writes a second".formatted(writers(), Quantities.rate(perSecond));
    }

    /** Returns a phrase such as {@code 2 of 3 replicas}. */
    String writers() {
      return quorum.writeQuorum() + " of " + Quantities.count(quorum.replicas(), "replica");
    }

    Tile tile() {
      String tooltip =
          "%s: %s/s, p99 %s"
              .formatted(
                  quorum.label(), Quantities.rate(perSecond), Quantities.time(point.p99Ns()));
      return new Tile(perSecond, Quantities.shortRate(perSecond), tooltip);
    }

    /** Returns a label such as W2, or R1 W2 if R is not N - W + 1. */
    String answers() {
      return Quorums.reads(quorum) + "W" + quorum.writeQuorum();
    }
  }

  record Group(String title, List<Cell> cells) {
    List<Cell> at(String level) {
      return cells.stream().filter(cell -> cell.quorum.level().equals(level)).toList();
    }

    List<String> levels() {
      return Replication.LEVELS.stream().filter(level -> !at(level).isEmpty()).toList();
    }

    Tiles tiles(String level) {
      List<Integer> replicas =
          cells.stream().map(cell -> cell.quorum.replicas()).distinct().sorted().toList();
      List<String> answers =
          cells.stream()
              .sorted(
                  Comparator.comparingInt((Cell cell) -> cell.quorum.writeQuorum())
                      .thenComparing(Cell::answers))
              .map(Cell::answers)
              .distinct()
              .toList();
      return new Tiles(
          level,
          "replicas",
          "write quorum",
          replicas.stream().map(count -> "N " + count).toList(),
          answers,
          (row, column) ->
              at(level).stream()
                  .filter(cell -> cell.quorum.replicas() == replicas.get(row))
                  .filter(cell -> cell.answers().equals(answers.get(column)))
                  .findFirst()
                  .map(Cell::tile)
                  .orElse(null));
    }
  }

  QuorumChart() {
    super(
        "quorums",
        "Throughput by replica count and quorum size",
        "Rows show the replica count (N), and columns the write quorum (W). A larger W tolerates"
            + " fewer failed replicas. Cells show operations per second; a more intense colour"
            + " means higher throughput. The read quorum (R) is N - W + 1 unless shown.");
  }

  @Override
  public List<Group> panels(RunView run) {
    List<PointResult> points =
        run.withoutFaults().stream()
            .filter(p -> !p.offered() && p.replicated() && Throughput.of(p.summary()) != null)
            .toList();
    return Quorums.groups(points).entrySet().stream()
        .filter(e -> e.getValue().size() > 1) // a single quorum has nothing to be compared with
        .map(e ->
            new Group(
                e.getKey(),
                e.getValue().stream()
                    .map(p -> new Cell(Quorums.of(p), Throughput.of(p.summary()), p))
                    .toList()))
        .toList();
  }

  /** Compares the smallest majority quorum with a single log, if both were measured alike. */
  @Override
  public String message(List<Group> groups) {
    Group chosen =
        groups.stream()
            .filter(group -> contest(group).isPresent())
            .findFirst()
            .orElse(groups.getFirst());
    String among = groups.size() == 1 ? "" : " (" + chosen.title + ")";
    return contest(chosen).orElseGet(() -> range(chosen)) + among;
  }

  private static Optional<String> contest(Group group) {
    String level = group.levels().getLast();
    List<Cell> valid = group.at(level).stream().filter(Cell::valid).toList();
    Optional<Cell> one =
        valid.stream()
            .filter(cell -> cell.quorum.replicas() == 1 && cell.answers().equals("W1"))
            .findFirst();
    return valid.stream()
        .filter(cell -> one.isPresent() && cell.quorum.replicas() > 1)
        .filter(cell -> cell.quorum.writeQuorum() == cell.quorum.replicas() / 2 + 1)
        .min(Comparator.comparingInt(cell -> cell.quorum.replicas()))
        .map(majority ->
            "At level %s, %s, %s %% of a single log's throughput"
                .formatted(
                    level,
                    majority.sentence(),
                    Math.round(100 * majority.perSecond / one.get().perSecond)));
  }

  /**
   * Describes the range of rates at the strongest level, if there is no single log to compare with.
   */
  private static String range(Group group) {
    String level = group.levels().getLast();
    Comparator<Cell> byRate = Comparator.comparingDouble(Cell::perSecond);
    List<Cell> valid = group.at(level).stream().filter(Cell::valid).toList();
    if (valid.isEmpty()) {
      return "No throughput measurement at level %s is reliable".formatted(level);
    }
    Cell fastest = valid.stream().max(byRate).orElseThrow();
    Cell slowest = valid.stream().min(byRate).orElseThrow();
    return fastest.equals(slowest) || valid.size() < group.at(level).size()
        ? "At level %s, %s".formatted(level, fastest.sentence())
        : "At level %s, %s per second range from %s (%s) to %s (%s)"
            .formatted(
                level,
                slowest.reads() ? "reads" : "writes",
                Quantities.rate(slowest.perSecond),
                slowest.writers(),
                Quantities.rate(fastest.perSecond),
                fastest.writers());
  }

  @Override
  public Columns<Cell> numbers(Group group) {
    return Columns.of(group.cells)
        .text("what", _ -> group.title)
        .number("N", cell -> Integer.toString(cell.quorum.replicas()))
        .number("R", cell -> Integer.toString(cell.quorum.readQuorum()))
        .number("W", cell -> Integer.toString(cell.quorum.writeQuorum()))
        .text("level", cell -> cell.quorum.level())
        .number("operations/s", cell -> Quantities.rate(cell.perSecond))
        .number("p99", cell -> Quantities.time(cell.point.p99Ns()));
  }

  @Override
  public void draw(List<Group> groups, List<Group> ofAllRuns, Canvas canvas) {
    LogScale scale =
        LogScale.around(
            ofAllRuns.stream().flatMap(group -> group.cells.stream()).map(Cell::perSecond));
    for (Group group : groups) {
      if (groups.size() > 1) {
        canvas.title(canvas.strip(26), group.title);
      }
      List<Tiles> levels = group.levels().stream().map(group::tiles).toList();
      canvas.panels(
          levels.size(), levels, Tiles::height, (tiles, place) -> tiles.draw(canvas, place, scale));
    }
  }
}
