package org.ackmark.bench.floor;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import org.ackmark.bench.floor.Pairing.CommitParts;
import org.ackmark.bench.floor.Pairing.Pair;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.results.model.Mark;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.TableStyle;
import org.ackmark.wal.io.FileMethod;

/** Formats the result of {@code ackmark probe --variant} for the terminal. */
final class PairedText {
  private PairedText() {}

  /** A metric over all pairs; {@code words} formats its values. */
  private record Line(String name, Quartiles metric, DoubleFunction<String> words, String meaning) {
    static Line ofTime(String name, Quartiles ns, String meaning) {
      return new Line(name, ns, Quantities::time, meaning);
    }

    String median() {
      return words.apply(metric.median());
    }

    String quartiles() {
      return words.apply(metric.lower()) + " to " + words.apply(metric.upper());
    }
  }

  static String render(PairedLoad load, Pairing pairing, TableStyle style) {
    Document text = new Document();
    text.paragraph(
        "%s against %s: %s (%s), records of %s, %s of time slices"
            .formatted(
                load.log().label(),
                load.log().replication().isPresent() ? "raw replicated writes" : "raw disk writes",
                Quantities.count(load.writers(), "writer"),
                load.kind().label(),
                Quantities.size(load.recordBytes()),
                Quantities.count(pairing.pairs().size(), "pair")));
    text.paragraph(
        "an acknowledged commit of %s survives: %s"
            .formatted(load.log().label(), load.log().guarantee().label()));
    text.line("");
    text.table(
        Columns.of(lines(load, pairing))
            .text("", Line::name)
            .number("median", Line::median)
            .text("quartiles", Line::quartiles)
            .sentence("", Line::meaning));
    text.line("");
    notes(load, pairing).forEach(text::paragraph);
    double compilerCores = pairing.quartiles(Pair::compilerCores).median();
    if (compilerCores > WarmUpStats.MAX_COMPILER_CORES) {
      text.paragraph(
          "%s The JIT compiler used %s of a core during the measurement; increase --pairs to reduce its effect."
              .formatted(Mark.UNRELIABLE.sign(), Quantities.percent(100 * compilerCores)));
    }
    return text.render(style);
  }

  private static List<Line> lines(PairedLoad load, Pairing pairing) {
    List<Line> lines = new ArrayList<>();
    lines.add(
        new Line(
            load.variant().label(),
            pairing.quartiles(Pair::commitsPerSecond),
            perSecond -> Quantities.rate(perSecond) + "/s",
            "acknowledged commits"));
    lines.add(Line.ofTime("floor", pairing.quartiles(Pair::floorNs), floor(load)));
    Quartiles syncs = pairing.quartiles(Pair::syncsPerCommit);
    lines.add(new Line("syncs per commit", syncs, Quantities::plain, ""));
    if (!pairing.parts().isEmpty()) {
      lines.addAll(parts(load, pairing));
    }
    String meaning = load.fair() ? "1 is all that the device can sync" : "no efficiency: see below";
    Quartiles ratio = pairing.quartiles(Pair::efficiency);
    lines.add(new Line(load.ratioName(), ratio, Quantities::ratio, meaning));
    return lines;
  }

  private static List<Line> parts(PairedLoad load, Pairing pairing) {
    String among = load.writers() == 1 ? "of a commit" : "of a commit, all in flight";
    double syncs = pairing.part(CommitParts::unsyncedSyncsPerCommit).median();
    return List.of(
        Line.ofTime("p50", pairing.part(CommitParts::manyNs), among),
        Line.ofTime(
            "  network",
            pairing.part(CommitParts::networkNs),
            "one in flight, " + Quantities.ratio(syncs) + " syncs/commit"),
        Line.ofTime("  sync", pairing.part(CommitParts::syncNs), "more when it is synced"),
        Line.ofTime("  queue", pairing.part(CommitParts::queueNs), "more when all are in flight"));
  }

  private static List<String> notes(PairedLoad load, Pairing pairing) {
    List<String> notes = new ArrayList<>();
    notes.add(
        "floor: time for one synced write holding one record per writer; %s: commits/s × floor ÷ writers, computed for each pair of time slices"
            .formatted(load.ratioName()));
    if (!load.fair()) {
      notes.add(
          "%s acknowledges commits before syncing them, so it is less durable than the raw writes, which are all synced"
              .formatted(load.log().label()));
    }
    if (!pairing.parts().isEmpty()) {
      notes.add(
          "network: median commit latency with one writer and no syncs; includes messaging, thread"
              + " wake-ups and the writes on a quorum of replicas");
      notes.add(
          "sync: extra commit latency caused by syncing; queue: extra commit latency caused by"
              + " concurrent writers");
      notes.add(
          "the sync and queue times are differences between separate measurements, so noise can"
              + " make them negative");
    }
    return notes;
  }

  private static String floor(PairedLoad load) {
    String write = "one write of " + Quantities.size(load.groupBytes()) + " " + how(load);
    return load.log().replication().isPresent()
        ? write + " on each replica, and a round trip"
        : write;
  }

  private static String how(PairedLoad load) {
    FileMethod method = load.floorMethod();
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
