package org.ackmark.bench.floor;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import org.ackmark.bench.floor.Pairing.CommitParts;
import org.ackmark.results.Quantities;
import org.ackmark.results.Quartiles;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Paragraphs;
import org.ackmark.results.text.TableStyle;
import org.ackmark.wal.io.FileMethod;

final class PairedText {
  private PairedText() {}

  /** A figure over all pairs; {@code words} writes a value of it. */
  private record Line(String name, Quartiles figure, DoubleFunction<String> words, String meaning) {
    static Line ofTime(String name, Quartiles ns, String meaning) {
      return new Line(name, ns, Quantities::time, meaning);
    }

    String median() {
      return words.apply(figure.median());
    }

    String quartiles() {
      return words.apply(figure.lower()) + " to " + words.apply(figure.upper());
    }
  }

  static String render(Contest contest, Pairing pairing, TableStyle style) {
    Paragraphs text = new Paragraphs(style);
    text.paragraph(
        "%s against %s: %s (%s), records of %s, %s of slices"
            .formatted(
                contest.log().label(),
                contest.log().replication().isPresent() ? "its floor" : "the device floor",
                Quantities.count(contest.writers(), "writer"),
                contest.kind().label(),
                Quantities.size(contest.recordBytes()),
                Quantities.count(pairing.pairs().size(), "pair")));
    text.paragraph(
        "an acknowledged commit of %s survives: %s"
            .formatted(contest.log().label(), contest.log().guarantee().label()));
    text.line("");
    text.table(
        Columns.of(lines(contest, pairing))
            .text("", Line::name)
            .number("median", Line::median)
            .text("quartiles", Line::quartiles)
            .sentence("", Line::meaning));
    text.line("");
    notes(contest, pairing).forEach(text::paragraph);
    return text.shown();
  }

  private static List<Line> lines(Contest contest, Pairing pairing) {
    List<Line> lines = new ArrayList<>();
    lines.add(
        new Line(
            contest.variant().label(),
            pairing.commitsPerSecond(),
            perSecond -> Quantities.rate(perSecond) + "/s",
            "acknowledged commits"));
    lines.add(Line.ofTime("floor", pairing.floorNs(), floor(contest)));
    lines.add(new Line("syncs per commit", pairing.syncsPerCommit(), Quantities::plain, ""));
    if (!pairing.parts().isEmpty()) {
      lines.addAll(parts(contest, pairing));
    }
    lines.add(
        contest.fair()
            ? new Line(
                "efficiency",
                pairing.efficiency(),
                Quantities::ratio,
                "1 is all that the device can sync")
            : new Line(
                "ratio", pairing.efficiency(), Quantities::ratio, "no efficiency: see below"));
    return lines;
  }

  private static List<Line> parts(Contest contest, Pairing pairing) {
    String among = contest.writers() == 1 ? "of a commit" : "of a commit, all under way";
    double syncs = pairing.part(CommitParts::unsyncedSyncsPerCommit).median();
    return List.of(
        Line.ofTime("p50", pairing.part(CommitParts::manyNs), among),
        Line.ofTime(
            "  network",
            pairing.part(CommitParts::networkNs),
            "one alone, " + Quantities.ratio(syncs) + " syncs per commit"),
        Line.ofTime("  sync", pairing.part(CommitParts::syncNs), "more when it is synced"),
        Line.ofTime("  queue", pairing.part(CommitParts::queueNs), "more when all are under way"));
  }

  private static List<String> notes(Contest contest, Pairing pairing) {
    List<String> notes = new ArrayList<>();
    notes.add(
        "floor: a record of each writer in one write; %s: commits/s × floor ÷ writers, pair by pair"
            .formatted(contest.fair() ? "efficiency" : "ratio"));
    if (!contest.fair()) {
      notes.add(
          "the floor syncs each write, %s acknowledges before a sync: it promises less"
              .formatted(contest.log().label()));
    }
    if (!pairing.parts().isEmpty()) {
      notes.add(
          "network: p50 of a commit alone where W replicas write it and none syncs: messages,"
              + " threads, writes");
      notes.add(
          "sync: by how much that grows when they sync it; queue: and by how much with all writers"
              + " under way");
      notes.add(
          "each from slices of one pair; a part may lie below 0 by what slices differ anyway");
    }
    return notes;
  }

  private static String floor(Contest contest) {
    String write = "one write of " + Quantities.size(contest.groupBytes()) + " " + how(contest);
    return contest.log().replication().isPresent()
        ? write + " on each replica, and a round trip"
        : write;
  }

  private static String how(Contest contest) {
    FileMethod method = contest.floorMethod();
    return switch (method) {
      case FDATASYNC -> "and fdatasync";
      case FSYNC -> "and fsync";
      case DSYNC -> "with O_DSYNC";
      case DIRECT_DSYNC -> "with O_DIRECT|O_DSYNC";
      case MAPPED -> "and msync";
      case DIRECT -> throw new IllegalStateException("method=" + method);
    };
  }
}
