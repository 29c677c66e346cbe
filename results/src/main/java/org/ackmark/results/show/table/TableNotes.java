package org.ackmark.results.show.table;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.summary.WriteAmplification;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Mark;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Status;
import org.ackmark.results.text.Document;

/**
 * Builds the warnings and notes below a result table: invalid measurements, excessive write
 * amplification and bottlenecks.
 */
final class TableNotes {
  /** A note that applies to more variants than this is given once, with their number. */
  private static final int MAX_NAMED = 3;

  private final Document notes = new Document(4);

  private TableNotes() {}

  /** Returns every note; empty if there are none. */
  static Document full(List<Summary> summaries) {
    TableNotes all = new TableNotes();
    all.marked(summaries);
    all.amplified(summaries);
    all.fewerBlocks(summaries);
    all.limits(summaries);
    return all.notes;
  }

  /** Returns one note for all disturbed rows, and none on bottlenecks and excluded blocks. */
  static Document brief(List<Summary> summaries) {
    TableNotes few = new TableNotes();
    few.marked(summaries.stream().filter(it -> it.mark() != Status.DISTURBED).toList());
    List<Summary> disturbed =
        summaries.stream().filter(it -> it.mark() == Status.DISTURBED).toList();
    if (!disturbed.isEmpty()) {
      Summary first = disturbed.getFirst();
      few.notes.warning(
          "%s disturbed in every block%s %s (%s): %s"
              .formatted(
                  Mark.UNRELIABLE.sign(),
                  disturbed.size() > 1 ? ", such as" : ":",
                  name(first),
                  first.point().loadWords(),
                  first.reasons().getFirst()));
    }
    few.amplified(summaries);
    return few.notes;
  }

  private void marked(List<Summary> summaries) {
    Map<Remark, List<String>> writersOf =
        Groups.by(
            summaries.stream().filter(summary -> summary.mark() != Status.OK).toList(),
            TableNotes::remark,
            summary -> summary.point().writersLabel());
    Map<Remark, List<Remark>> alike = Groups.by(writersOf.keySet(), Remark::unnamed);
    writersOf.forEach((remark, writers) -> {
      if (alike.get(remark.unnamed()).size() <= MAX_NAMED) {
        notes.warning(remark.text(writers));
      }
    });
    alike.forEach((remark, all) -> {
      if (all.size() > MAX_NAMED) {
        notes.warning(remark.textForMany(all.size()));
      }
    });
  }

  /** Names the worst of the rows that write far more than they log, and counts the others. */
  private void amplified(List<Summary> summaries) {
    List<Summary> rows =
        summaries.stream()
            .filter(row -> WriteAmplification.excessive(row).isPresent())
            .sorted(Comparator.comparingDouble(row -> -row.cost().deviceBytesPerCommit()))
            .toList();
    for (Summary row : rows.subList(0, Math.min(MAX_NAMED, rows.size()))) {
      WriteAmplification found = WriteAmplification.excessive(row).orElseThrow();
      String text =
          "%s (writers %s) writes %s per commit to the device, %s"
              .formatted(
                  name(row),
                  row.point().writersLabel(),
                  Quantities.size(found.deviceBytes()),
                  found.factor());
      notes.warning(text);
    }
    if (rows.size() > MAX_NAMED) {
      String more = Quantities.count(rows.size() - MAX_NAMED, "more row");
      notes.warning("the report marks " + more + " like these");
    }
  }

  private void limits(List<Summary> summaries) {
    for (Summary row : summaries) {
      if (row.limit() != null) {
        String text =
            "bottleneck of %s (writers %s): %s"
                .formatted(name(row), row.point().writersLabel(), row.limit().details());
        notes.paragraph(text);
      }
    }
  }

  private void fewerBlocks(List<Summary> summaries) {
    List<Summary> fewerBlocks = // unmarked, since only undisturbed blocks were used
        summaries.stream()
            .filter(summary -> summary.mark() == Status.OK)
            .filter(summary -> summary.used() < summary.observations())
            .toList();
    Groups.by(
            fewerBlocks,
            summary -> summary.used() + " of " + summary.observations() + " blocks",
            summary -> name(summary) + " (writers " + summary.point().writersLabel() + ")")
        .forEach((blocks, names) ->
            notes.warning(
                "based on %s (disturbed blocks excluded): %s"
                    .formatted(blocks, String.join(", ", names))));
  }

  /** A note, which often applies to several numbers of writers. */
  private record Remark(String mark, String name, String guarantee, String fate, String reasons) {
    String text(List<String> writers) {
      return "%s %s (%s; writers %s) %s: %s"
          .formatted(mark, name, guarantee, String.join(", ", writers), fate, reasons);
    }

    /** Returns the note without its subject. */
    Remark unnamed() {
      return new Remark(mark, "", "", fate, reasons);
    }

    String textForMany(int count) {
      return "%s %s variants %s: %s".formatted(mark, count, fate, reasons);
    }
  }

  private static Remark remark(Summary summary) {
    return new Remark(
        summary.mark().sign(),
        name(summary),
        summary.point().guarantee().label(),
        fate(summary),
        String.join("; ", summary.reasons()));
  }

  /** Returns the variant with its quorum and, in a run with arms, its arm. */
  static String name(Summary summary) {
    return summary.point().variantWithQuorum()
        + (summary.arm() == null ? "" : ", " + summary.arm());
  }

  private static String fate(Summary summary) {
    String status = summary.worst().label();
    int left = summary.observations() - summary.used();
    if (!summary.measured()) {
      return status;
    }
    if (!summary.unreliable()) {
      return left + " of " + summary.observations() + " blocks left out, " + status;
    }
    return left == 0
        ? status + " in every block, shown anyway"
        : status + ", no valid block, unreliable values shown anyway";
  }
}
