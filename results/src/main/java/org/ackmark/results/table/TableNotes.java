package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.Status;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.WriteAmplification;
import org.ackmark.results.text.TableStyle;

/**
 * Builds the warnings and notes below a result table: invalid measurements, excessive write
 * amplification and bottlenecks.
 */
final class TableNotes {
  /** A note that applies to more variants than this is given once, with their number. */
  private static final int MAX_NAMED = 3;

  private TableNotes() {}

  /** Returns the notes for below a table, after a blank line; empty if there are none. */
  static List<String> below(List<Summary> summaries, TableStyle style) {
    return below(summaries, style, false);
  }

  /**
   * Returns the notes; if {@code brief}, with one for all disturbed rows, and without bottlenecks
   * and excluded blocks.
   */
  static List<String> below(List<Summary> summaries, TableStyle style, boolean brief) {
    List<String> lines = new ArrayList<>();
    List<Summary> disturbed =
        summaries.stream().filter(it -> brief && it.mark() == Status.DISTURBED).toList();
    lines.addAll(marked(summaries.stream().filter(it -> !disturbed.contains(it)).toList(), style));
    if (!disturbed.isEmpty()) {
      Summary first = disturbed.getFirst();
      lines.addAll(
          style.wrapped(
              "~ disturbed in every block%s %s (%s): %s"
                  .formatted(
                      disturbed.size() > 1 ? ", such as" : ":",
                      name(first),
                      first.point().loadWords(),
                      first.reasons().getFirst()),
              4));
    }
    lines.addAll(amplified(summaries, style));
    if (!brief) {
      lines.addAll(fewerBlocks(summaries, style));
    }
    lines.replaceAll(style::warning);
    if (!brief) {
      lines.addAll(limits(summaries, style));
    }
    if (!lines.isEmpty()) {
      lines.addFirst("");
    }
    return lines;
  }

  private static List<String> marked(List<Summary> summaries, TableStyle style) {
    Map<Remark, List<String>> writersOf =
        Groups.by(
            summaries.stream().filter(summary -> summary.mark() != Status.OK).toList(),
            TableNotes::remark,
            summary -> summary.point().writersLabel());
    List<String> lines = new ArrayList<>();
    Map<Remark, List<Remark>> alike = Groups.by(writersOf.keySet(), Remark::unnamed);
    writersOf.forEach((remark, writers) -> {
      if (alike.get(remark.unnamed()).size() <= MAX_NAMED) {
        lines.addAll(style.wrapped(remark.text(writers), 4));
      }
    });
    alike.forEach((remark, all) -> {
      if (all.size() > MAX_NAMED) {
        lines.addAll(style.wrapped(remark.textForMany(all.size()), 4));
      }
    });
    return lines;
  }

  /** Names the worst of the rows that write far more than they log, and counts the others. */
  private static List<String> amplified(List<Summary> summaries, TableStyle style) {
    List<Summary> rows =
        summaries.stream()
            .filter(row -> WriteAmplification.excessive(row).isPresent())
            .sorted(Comparator.comparingDouble(row -> -row.cost().deviceBytesPerCommit()))
            .toList();
    List<String> lines = new ArrayList<>();
    for (Summary row : rows.subList(0, Math.min(MAX_NAMED, rows.size()))) {
      WriteAmplification found = WriteAmplification.excessive(row).orElseThrow();
      String text =
          "%s (writers %s) writes %s per commit to the device, %s"
              .formatted(
                  name(row),
                  row.point().writersLabel(),
                  Quantities.size(found.deviceBytes()),
                  found.factor());
      lines.addAll(style.wrapped(text, 4));
    }
    if (rows.size() > MAX_NAMED) {
      String more = Quantities.count(rows.size() - MAX_NAMED, "more row");
      lines.addAll(style.wrapped("the report marks " + more + " like these", 4));
    }
    return lines;
  }

  private static List<String> limits(List<Summary> summaries, TableStyle style) {
    List<String> lines = new ArrayList<>();
    for (Summary row : summaries) {
      if (row.limit() != null) {
        String text =
            "bottleneck of %s (writers %s): %s"
                .formatted(name(row), row.point().writersLabel(), row.limit().details());
        lines.addAll(style.wrapped(text, 4));
      }
    }
    return lines;
  }

  private static List<String> fewerBlocks(List<Summary> summaries, TableStyle style) {
    List<String> lines = new ArrayList<>();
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
            lines.addAll(
                style.wrapped(
                    "based on %s (disturbed blocks excluded): %s"
                        .formatted(blocks, String.join(", ", names)),
                    4)));
    return lines;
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
    String variant = summary.point().variant();
    String quorum = Replication.labelOf(summary.point());
    return summary.arm() == null ? variant + quorum : variant + quorum + ", " + summary.arm();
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
