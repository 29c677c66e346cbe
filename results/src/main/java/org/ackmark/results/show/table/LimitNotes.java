package org.ackmark.results.show.table;

import java.util.Comparator;
import java.util.List;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Tone;

/** Explains the limits in a table, with the advice that follows from each. Pure. */
public final class LimitNotes {

  static final String HEAD = "limit";

  private LimitNotes() {}

  /** Returns the legend of the column, with a line for each limit that a row has. */
  public static Document document(List<Tradeoff> rows) {
    List<Tradeoff> limited =
        rows.stream().filter(row -> row.limit() != null && !row.loses().broken()).toList();
    if (limited.isEmpty()) {
      return new Document();
    }
    int width = limited.stream().mapToInt(row -> row.limit().cell().length()).max().orElseThrow();
    Document text = new Document(2).faint(HEAD + ": what keeps a row from being faster.");
    Groups.by(limited, row -> row.limit().cell() + " " + row.limit().host())
        .values()
        .forEach(
            own -> text.define(Tone.FAINT, own.getFirst().limit().cell(), width, meaning(own)));
    return text;
  }

  /** The advice for the row with the most shards and writers holds for the others too. */
  private static String meaning(List<Tradeoff> rows) {
    Limit limit =
        rows.stream()
            .max(
                Comparator.comparingInt((Tradeoff row) -> row.point().shards())
                    .thenComparingInt(row -> row.point().writers()))
            .orElseThrow()
            .limit();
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
