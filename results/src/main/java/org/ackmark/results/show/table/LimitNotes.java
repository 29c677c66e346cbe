package org.ackmark.results.show.table;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Tone;

/** Explains the limits in a table, with the advice that follows from each. Pure. */
public final class LimitNotes {

  static final String HEAD = "limit";

  private static final Set<Limit.Cause> SAID_BY_CELL =
      Set.of(
          Limit.Cause.SYNC_TIME,
          Limit.Cause.BANDWIDTH,
          Limit.Cause.SHARED_DISK,
          Limit.Cause.ONE_CORE,
          Limit.Cause.PROCESSOR,
          Limit.Cause.NONE,
          Limit.Cause.UNKNOWN);

  private LimitNotes() {}

  /** Returns the legend of the column, with a line for each limit that a row has. */
  public static Document document(List<Tradeoff> rows) {
    List<Limit> limits = limits(rows);
    if (limits.isEmpty()) {
      return new Document();
    }
    int width = limits.stream().mapToInt(limit -> limit.cell().length()).max().orElseThrow();
    Document text = new Document(2).faint(HEAD + ": what keeps a row from being faster.");
    limits.forEach(limit -> text.define(Tone.FAINT, limit.cell(), width, meaning(limit)));
    return text;
  }

  /** Returns only what the cells can't say: which host or link it is, or what got in the way. */
  static Document evidence(List<Tradeoff> rows) {
    Document text = new Document(2);
    limits(rows).stream()
        .filter(limit -> limit.host() != null || !SAID_BY_CELL.contains(limit.cause()))
        .forEach(limit -> text.faint(limit.cell() + ": " + limit.evidence()));
    return text;
  }

  /** The advice for the row with the most shards and writers holds for the others too. */
  private static List<Limit> limits(List<Tradeoff> rows) {
    List<Tradeoff> limited =
        rows.stream().filter(row -> row.limit() != null && !row.loses().broken()).toList();
    Comparator<Tradeoff> byLoad =
        Comparator.comparingInt((Tradeoff row) -> row.point().shards())
            .thenComparingInt(row -> row.point().writers());
    return Groups.by(limited, row -> row.limit().cell() + " " + row.limit().host())
        .values()
        .stream()
        .map(own -> own.stream().max(byLoad).orElseThrow().limit())
        .toList();
  }

  private static String meaning(Limit limit) {
    // The figures of one row's disk or CPU would be taken for those of all rows.
    String why =
        switch (limit.cause()) {
          case SYNC_TIME, BANDWIDTH -> limit.host() == null ? "" : limit.evidence();
          case SHARED_DISK -> "The replicas wait for each other's syncs.";
          case ONE_CORE -> limit.also() == null ? "Not the disk, nor the number of CPUs." : "";
          case PROCESSOR -> limit.host() == null ? "" : limit.evidence();
          default -> limit.evidence();
        };
    boolean wholeDisk =
        limit.causes().containsAll(List.of(Limit.Cause.SYNC_TIME, Limit.Cause.BANDWIDTH));
    return Phrases.joined(
        " ", why, wholeDisk ? "Use a disk with faster syncs and more bandwidth." : limit.advice());
  }
}
