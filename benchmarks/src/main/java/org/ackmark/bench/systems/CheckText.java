package org.ackmark.bench.systems;

import java.util.Objects;
import java.util.stream.Stream;
import org.ackmark.bench.machine.probe.PacedCommits;
import org.ackmark.results.judge.answer.BackgroundComparison;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.verdict.DurableSyncs;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.TableStyle;

/** Formats the result of {@code ackmark check} for the terminal. */
record CheckText(CheckResult result, Document out) {
  private static final String WRITE_THROUGH = "write through";

  static String line(CheckResult result, TableStyle style) {
    return style.shown(new CheckText(result, new Document()).answer()) + System.lineSeparator();
  }

  static String render(CheckResult result, TableStyle style) {
    return new CheckText(result, new Document())
        .all()
        .add(BackgroundComparison.document(Stream.ofNullable(result.background()).toList()))
        .render(style);
  }

  private Document all() {
    out.paragraph(result.system() + ": " + MeasuredSetting.label(result.setting()));
    if (result.note() != null) {
      field("note", result.note());
    }
    field("disk", result.directory());
    field("written", result.written());
    if (result.droppedAtNs() == null) {
      writes(result.alone(), result.grouped());
    } else {
      result.plateaus().forEach(this::plateau);
    }
    if (result.paced() != null) {
      paced(result.paced());
    }
    CheckAnswer.shown(result.syncs(), answer()).ifPresent(finding -> field("", finding));
    if (WRITE_THROUGH.equals(result.writeCache()) && durable()) {
      field(
          "",
          "the device reports that it has no volatile cache: syncs cost less, but are still"
              + " needed");
    }
    out.line("");
    out.paragraph(answer());
    instead();
    if (result.limit() != null && CheckAnswer.dropped(result.syncs()).isEmpty()) {
      Limit limit = result.limit();
      Limit shown =
          result.outcome() == Outcome.MET || result.commitsPerSecond() == null // no commit waits
              ? new Limit(limit.cause(), limit.evidence(), null)
              : limit;
      out.paragraph("Bottleneck (from a short follow-up test): " + shown.details());
    }
    out.line("");
    out.paragraph(
        "This judges the disk, and leaves out the system's own work. "
            + burst()
            + " Only a real power failure reveals a device that loses synced data.");
    return out;
  }

  private void plateau(Plateau plateau) {
    out.line(
        "  from %s to %s"
            .formatted(Quantities.duration(plateau.fromNs()), Quantities.duration(plateau.toNs())));
    writes(plateau.alone(), plateau.grouped());
  }

  private void writes(ProbePoint alone, ProbePoint grouped) {
    field("one by one", metrics(alone));
    if (grouped != null && grouped.skipped() == null) {
      int commits = grouped.sizeBytes() / alone.sizeBytes();
      field(commits + " at once", metrics(grouped));
    }
  }

  private void paced(PacedCommits.Result test) {
    field(
        "paced",
        "%s commits/s; from arrival to sync %s"
            .formatted(Quantities.rate(test.commitsPerSecond()), times(test.latency())));
  }

  private String burst() {
    if (result.plateaus() == null) {
      return "A cloud disk may become slower when its burst credits are used up; use --time 30min"
          + " for a longer test.";
    }
    return result.droppedAtNs() == null
        ? "No sustained throughput drop in %s; burst credits may last longer."
            .formatted(Quantities.duration(result.plateaus().getLast().toNs()))
        : "Possible causes of the throughput drop are exhausted burst credits, a full device cache,"
            + " or another workload on the disk.";
  }

  private void field(String name, String text) {
    out.beside(String.format("  %-12s", name), text);
  }

  private static String metrics(ProbePoint point) {
    return point.skipped() != null
        ? "skipped: " + point.skipped()
        : Quantities.rate(point.opsPerSecond()) + " syncs/s; write+sync " + times(point.latency());
  }

  private static String times(Latency times) {
    return "p50 %s%s, max %s"
        .formatted(
            Quantities.time(times.p50Ns()),
            times.p99Ns() == null ? "" : ", p99 " + Quantities.time(times.p99Ns()),
            Quantities.time(times.maxNs()));
  }

  private String answer() {
    return verdict()
        + (result.notJudged() == null ? "" : " Not checked: " + result.notJudged() + ".")
        + drop()
        + (result.tried() == null ? "" : " " + result.tried() + ".");
  }

  private String drop() {
    if (result.droppedAtNs() == null) {
      return "";
    }
    return " Throughput dropped after %s, from %s to %s commits/s; the verdict uses the lower rate."
        .formatted(
            Quantities.duration(result.droppedAtNs()),
            Quantities.rate(result.plateaus().getFirst().commitsPerSecond()),
            Quantities.rate(result.plateaus().getLast().commitsPerSecond()));
  }

  private String verdict() {
    // The vendor's bounds come first in the text; a rate always comes from the user.
    String asked =
        result.source() == null
            ? result.needs()
            : result.needs().replaceFirst("(, \\d+/s)?$", ", as the vendor advises$1");
    String carries =
        result.judged() == null ? "nothing was measured" : "measured " + result.judged();
    if (result.outcome() == null) {
      String doubt = DurableSyncs.gap(result.syncs()).map(gap -> ", but " + gap.text()).orElse("");
      return result.system() + ": " + carries + doubt + ". For a verdict, add --rate or --slo.";
    }
    if (CheckAnswer.dropped(result.syncs()).isPresent()) {
      return CheckAnswer.unsafe(result.system(), result.reason());
    }
    String proviso = result.notJudged() == null ? "" : "on the criteria checked, ";
    return CheckAnswer.opening(result.outcome(), proviso, result.system())
        + " (%s): %s.".formatted(asked, Objects.requireNonNullElse(result.reason(), carries))
        + (result.reason() == null || result.judged() == null ? "" : " Ackmark " + carries + ".");
  }

  private boolean durable() {
    return DurableSyncs.of(result.syncs()).passed();
  }

  private void instead() {
    if (result.outcome() != Outcome.NOT_MET || !durable()) {
      return;
    }
    out.paragraph(
        result.instead().isEmpty()
            ? "No other setting that syncs would meet the requirement on this disk."
            : "These settings still sync, and may be fast enough. Check their possible data loss:");
    result.instead().forEach(each -> out.beside("  - ", offer(each)));
  }

  private static String offer(DurabilitySetting setting) {
    return setting.label()
        + ": survives "
        + setting.worth()
        + (setting.waits() ? "" : ". No commit waits for a sync, so its speed was not checked.");
  }
}
