package org.ackmark.bench.systems;

import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.bench.systems.WorkloadResult.Entry;
import org.ackmark.bench.systems.WorkloadResult.Grouped;
import org.ackmark.results.judge.answer.BackgroundComparison;
import org.ackmark.results.judge.verdict.DurableSyncs;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.TableStyle;

/**
 * Formats the result of {@code ackmark check --workload} for the terminal, starting with the
 * verdict.
 */
record WorkloadText(WorkloadResult result, TableStyle style) {
  private static final double LITTLE_ROOM = 1.5;

  /** A program whose busiest second is this many times its mean was idle or slow for long. */
  private static final double BURST = 2;

  String line() {
    return style.printable(answer()) + System.lineSeparator();
  }

  String all() {
    Document out = new Document();
    out.paragraph(answer());
    out.line("");
    field(out, "disk", result.directory());
    CheckAnswer.shown(result.syncs(), answer()).ifPresent(finding -> field(out, "", finding));
    result.files().forEach(entry -> entry(out, entry));
    Grouped grouped = result.grouped();
    if (grouped != null && grouped.headroom() >= 1 && DurableSyncs.of(result.syncs()).passed()) {
      out.line("");
      out.paragraph(groupCommit(grouped));
    }
    return out.add(BackgroundComparison.document(Stream.ofNullable(result.background()).toList()))
        .render(style);
  }

  private static void field(Document out, String name, String text) {
    out.beside(String.format("  %-10s", name), text);
  }

  private void entry(Document out, Entry entry) {
    field(out, "files", entry.name() + ": " + entry.written());
    if (entry.sync() == null) {
      Latency lone = entry.writeAndSync();
      if (lone != null) {
        String times = Phrases.joined(", ", time("p50", lone.p50Ns()), time("max", lone.maxNs()));
        field(out, "  here", "a single write+sync: " + times);
      }
      return;
    }
    // A watch with few syncs has no percentiles.
    boolean watched = entry.watchedP50Ns() != null || entry.watchedPeakSyncsPerSecond() != null;
    field(
        out,
        watched ? "  watched" : "  asked",
        syncs(
            entry.watchedSyncsPerSecond(),
            entry.watchedP50Ns(),
            entry.watchedP99Ns(),
            entry.watchedMaxNs()));
    Latency sync = entry.sync();
    field(out, "  here", syncs(entry.syncsPerSecond(), sync.p50Ns(), sync.p99Ns(), sync.maxNs()));
  }

  private static String syncs(double perSecond, Long p50Ns, Long p99Ns, Long maxNs) {
    String times = Phrases.joined(", ", time("p50", p50Ns), time("p99", p99Ns), time("max", maxNs));
    return Quantities.rate(perSecond) + " syncs/s" + (times.isEmpty() ? "" : "; sync " + times);
  }

  private static String time(String statistic, Long ns) {
    return ns == null ? null : statistic + " " + Quantities.time(ns);
  }

  private String answer() {
    String program = result.program();
    if (CheckAnswer.dropped(result.syncs()).isPresent()) {
      return CheckAnswer.unsafe(program, result.reason());
    }
    String tried = result.tried() == null ? null : result.tried() + ".";
    String why = result.reason() == null ? "" : ": " + result.reason();
    String end = result.outcome() == Outcome.MET ? reservation() : why;
    String verdict = CheckAnswer.opening(result.outcome(), "", program) + end + ".";
    return result.headroom() == null
        ? verdict
        : Phrases.joined(
            " ",
            verdict,
            headroom(),
            peak(),
            bounded(),
            drop(),
            leftOut(),
            unseen(),
            result.imitation(),
            tried);
  }

  private String reservation() {
    if (result.files().stream().allMatch(entry -> entry.sync() == null)) {
      return ", but its rare syncs were timed without load";
    }
    Entry log = result.files().getFirst();
    if (missesPeak(log) && log.watchedPeakSyncsPerSecond() >= BURST * log.watchedSyncsPerSecond()) {
      return ", but only at its mean rate";
    }
    return forProgram(result.headroom().median()) < LITTLE_ROOM ? ", with little headroom" : "";
  }

  /** Returns a headroom of the workload as one of the whole program. */
  private double forProgram(double headroom) {
    return headroom * (100 - result.leftOutPercent()) / 100;
  }

  private String leftOut() {
    if (!result.leftOut().isEmpty()) {
      return "Left out: " + String.join("; ", result.leftOut()) + ".";
    }
    return result.leftOutPercent() == 0
        ? null
        : "Left out: " + result.leftOutPercent() + " % of the program's disk load.";
  }

  private String unseen() {
    return result.unseen().isEmpty()
        ? null
        : "Not seen: " + String.join("; ", result.unseen()) + ".";
  }

  private String headroom() {
    Headroom headroom = result.headroom();
    boolean bytesOnly = result.files().stream().allMatch(entry -> entry.sync() == null);
    return "At full speed the disk sustains %s times the %s (%s to %s across rounds)."
        .formatted(
            times(headroom.median()),
            bytesOnly ? "workload's bytes" : "workload",
            times(headroom.slowest()),
            times(headroom.fastest()));
  }

  private static String times(double factor) {
    return factor < 2 ? Quantities.ratio(factor) : Quantities.times(factor);
  }

  /** Says nothing of a timer, whose second has one sync more now and then. */
  private String peak() {
    Entry log = result.files().getFirst();
    Double peak = log.watchedPeakSyncsPerSecond();
    if (result.outcome() == Outcome.NOT_MET || peak == null) {
      return null;
    }
    String second = "busiest second, with %s syncs".formatted(Quantities.number(Math.round(peak)));
    if (log.sync() == null) {
      return peak > 2 ? "The program's " + second + ", was not imitated." : null;
    }
    return missesPeak(log) ? "The disk is too slow for the program's " + second + "." : null;
  }

  /** A peak that is no more than the mean adds nothing to the headroom. */
  private boolean missesPeak(Entry log) {
    Double peak = log.watchedPeakSyncsPerSecond();
    double carried = Math.max(1, forProgram(result.headroom().median()));
    return peak != null && log.sync() != null && peak - 1 > log.watchedSyncsPerSecond() * carried;
  }

  private String bounded() {
    if (result.bounds() == null) {
      return null;
    }
    Latency commits = result.files().getFirst().response();
    String times =
        SloParser.parse(result.bounds()).statistics().stream()
            .map(each -> time(each.label(), each.of(commits)))
            .filter(Objects::nonNull)
            .collect(Collectors.joining(", "));
    return times.isEmpty()
        ? null
        : "Write+sync latency, counted from when each write was due: " + times + ".";
  }

  private String drop() {
    Headroom headroom = result.headroom();
    return headroom.droppedAtNs() == null
        ? null
        : "Throughput dropped after %s; until then the disk sustained %s times the workload. The verdict uses the lower rate."
            .formatted(Quantities.duration(headroom.droppedAtNs()), times(headroom.beforeDrop()));
  }

  private static String groupCommit(Grouped grouped) {
    Long p50Ns = grouped.writeAndSync().p50Ns();
    return ("With group commit and enough clients, a program adapts to a slower disk by using"
            + " fewer, larger syncs, at higher commit latency. With %s syncs merged into one"
            + " (%s%s), this disk sustains %s times the workload.")
        .formatted(
            grouped.factor(),
            Quantities.size(grouped.bytesPerSync()),
            p50Ns == null ? "" : ", p50 " + Quantities.time(p50Ns),
            times(grouped.headroom()));
  }
}
