package org.ackmark.bench.analysis;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.TextFile;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.judge.history.Annotation;
import org.ackmark.results.judge.history.History;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Metric;
import org.ackmark.results.show.gate.HistoryTable;
import org.ackmark.results.show.report.HistoryPage;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.json.JsonText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code ackmark history} command, which shows how benchmark results changed over time. */
@Command(
    name = "history",
    description = "Show each benchmark over time, with its changes and open regressions.",
    exitCodeList = {"0:shown, with or without changes", "3:too few comparable runs"},
    footer = {
      "",
      "Example: ackmark history",
      "         ackmark history baselines/ --out history.html",
      "         ackmark history nightly/ --variant group --metric p99Ns --min-change 5",
      "",
      "The series are those that ackmark gate judges: they continue across a change of the machine"
          + " or the profile. Small changes are detected only after several more runs.",
      "",
      "Annotations are a JSON list: [{\"date\": \"2026-01-31\", \"text\": \"kernel 6.19\"}]. To"
          + " limit an entry to one log variant, add a \"variant\" field."
    })
final class HistoryCommand extends ResultCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "DIR",
      description =
          "The directory that contains the runs, baselines, or JSON files of JMH (default:"
              + " results/runs in the checkout).")
  private Path folder;

  @Option(names = "--variant", split = ",", description = "Show only this variant; repeatable.")
  private List<String> variants = new ArrayList<>();

  @Option(
      names = "--metric",
      description =
          "Show this metric, such as p99Ns (default: the primary metric that the profile declares"
              + " for the variant).")
  private Metric metric;

  @Option(
      names = "--min-change",
      paramLabel = "PERCENT",
      defaultValue = "0",
      description =
          "Ignore changes up to this percentage (default: ${DEFAULT-VALUE}, which shows all"
              + " changes).")
  private String minChange;

  @Option(
      names = "--annotations",
      description =
          "Show the notes in this file beside the runs (default: annotations.json in DIR, if it"
              + " exists).")
  private Path annotations;

  @Option(
      names = "--out",
      description = "Also write an HTML page with a chart for each benchmark to this file.")
  private Path out;

  @Mixin private GateMarginOption margin;

  @Override
  protected ExitCode run() {
    double minChangePercent = minChangePercent();
    Path runs = folder == null ? Checkout.runs() : folder;
    History all = History.read(runs, metric, margin.choice()::margins);
    List<Annotation> notes = notes(runs, annotations);
    notes.forEach(note -> warnOfUnknownVariant(note, all.variants()));
    History history = selected(all).searched(minChangePercent / 100).annotated(notes);
    print(
        json ? JsonText.pretty(history) : HistoryTable.document(history).render(terminal.style()));
    if (out != null) {
      DurableFile.replace(out, HistoryPage.render(history, Checkout.versionAndCommit()));
      terminal.err().println("Written: " + out);
    }
    return exitCode(history);
  }

  private double minChangePercent() {
    try {
      double percent = MarginChoice.number("--min-change", minChange);
      if (percent >= 0 && percent < 1000) {
        return percent;
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw new UsageException(
        "--min-change is " + minChange + ", must be a percentage of at least 0 and below 1000");
  }

  /** Prints only a warning, because the runs that the note is about may have been deleted. */
  private void warnOfUnknownVariant(Annotation note, List<String> known) {
    if (note.variant() != null && !known.isEmpty() && !known.contains(note.variant())) {
      terminal.note(
          "the annotation of %s is not shown: no run contains variant '%s'; %s"
              .formatted(note.date(), note.variant(), NearestName.hint(note.variant(), known)));
    }
  }

  private History selected(History history) {
    List<String> known = history.variants();
    for (String variant : variants) {
      if (!known.isEmpty() && !known.contains(variant)) {
        throw new UsageException(
            "no run contains variant '" + variant + "'; " + NearestName.hint(variant, known));
      }
    }
    return variants.isEmpty() ? history : history.only(variants);
  }

  /** Reads the annotations of a file, or for null those in the directory of the runs. */
  static List<Annotation> notes(Path runs, Path annotations) {
    Path usual = runs.resolve(Annotation.FILE);
    if (annotations == null && !Files.exists(usual)) {
      return List.of();
    }
    Path file = annotations == null ? usual : annotations;
    return Annotation.parse(file, TextFile.read(file, "file of annotations"));
  }

  private ExitCode exitCode(History history) {
    Verdict verdict = history.judged();
    if (!verdict.passed()) {
      terminal.error(verdict.sentence());
    }
    return ExitCode.of(verdict, ExitCode.NOT_MET);
  }
}
