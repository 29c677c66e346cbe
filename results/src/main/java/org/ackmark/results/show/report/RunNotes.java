package org.ackmark.results.show.report;

import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.Terms;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;

/** Describes in a few sentences what a benchmark run measured and how reliable its results are. */
record RunNotes(RunView view) {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMMM uuuu, HH:mm 'UTC'", Locale.ENGLISH)
          .withZone(ZoneOffset.UTC);

  /** Returns the run's status in a word or two, for the top of the report. */
  String word() {
    return switch (view.run().status()) {
      case INTERRUPTED -> "interrupted";
      case FAILED -> "some measurements failed";
      case COMPLETE -> marked() > 0 ? "complete, with warnings" : "complete";
    };
  }

  boolean careful() {
    return view.run().status() != RunStatus.COMPLETE || marked() > 0;
  }

  String measured() {
    if (view.observations().isEmpty()) {
      return "No load was tested; started on %s%s."
          .formatted(DAY.format(view.run().startedAt()), took());
    }
    long variants = view.points().stream().map(p -> p.point().variant()).distinct().count();
    List<Arm> arms = view.run().arms();
    String builds = arms == null ? "" : " of " + Quantities.count(arms.size(), "build");
    return "Profile %s: %s%s %s, %s in total, started on %s%s."
        .formatted(
            view.run().profileName(),
            Quantities.count(variants, "variant"),
            builds,
            under(),
            Quantities.count(view.observations().size(), "observation"),
            DAY.format(view.run().startedAt()),
            took());
  }

  private String under() {
    if (view.offered()) {
      long rates = view.points().stream().map(PointResult::offeredPerSecond).distinct().count();
      return "at " + Quantities.count(rates, "offered rate");
    }
    long loads = view.points().stream().map(p -> Words.load(p.point())).distinct().count();
    return "under %s in %s"
        .formatted(Quantities.count(loads, "load"), Quantities.count(view.blocks(), "block"));
  }

  private String took() {
    Run run = view.run();
    if (run.endedAt() == null) {
      return "";
    }
    long seconds = Duration.between(run.startedAt(), run.endedAt()).toSeconds();
    return seconds < 60
        ? ", done in " + seconds + " s"
        : ", done in %s min %s s".formatted(seconds / 60, seconds % 60);
  }

  /** Returns what a reader must know before any figure, a sentence each. */
  List<String> alarms() {
    List<String> sentences = new ArrayList<>();
    if (view.run().status() == RunStatus.INTERRUPTED) {
      String reason = view.run().reason() == null ? "" : " (" + view.run().reason() + ")";
      sentences.add(
          "The run did not finish%s. The results shown are valid but incomplete."
              .formatted(reason));
    }
    // A load test looks for the rate that is missed, so that is no cause for alarm.
    if (view.points().stream()
        .map(point -> point.summary().mark())
        .anyMatch(mark -> mark == Status.DISTURBED || mark == Status.FAILED)) {
      sentences.add("Some results are unreliable: " + statuses());
    }
    sentences.addAll(misleading());
    return sentences;
  }

  /** Returns the findings of the doctor that put all figures in doubt. */
  List<String> misleading() {
    List<String> sentences = new ArrayList<>();
    warnings().stream()
        .filter(finding -> finding.severity() == Finding.Severity.REFUSAL)
        .forEach(finding -> sentences.add("The results may mislead: " + finding.title() + "."));
    if (view.losses().syncsDropped()) {
      sentences.add(Words.sentence(LossLabels.SYNCS_DROPPED) + ".");
    }
    return sentences;
  }

  /** Returns the sentences on the reliability of the results. */
  List<String> certainty() {
    List<String> sentences = new ArrayList<>();
    view.comparisons().forEach(comparison -> sentences.add(found(comparison)));
    if (!view.observations().isEmpty()) {
      sentences.add(statuses());
      sentences.add(blocks());
    }
    long warnings = warnings().size();
    if (warnings > 0) {
      sentences.add(
          "The environment checks (ackmark doctor) reported %s."
              .formatted(Quantities.count(warnings, "warning")));
    }
    return sentences;
  }

  private static String found(Comparison comparison) {
    String what =
        comparison.verdict() == null
            ? Terms.cell(Terms.INCONCLUSIVE)
            : comparison.verdict().name().toLowerCase(Locale.ROOT);
    if (comparison.guarantee() != null) {
      what += "; " + comparison.guarantee().about("guarantee");
    }
    return Words.sentence(
        "%s against %s: %s."
            .formatted(comparison.candidate().name(), comparison.base().name(), what));
  }

  List<Finding> warnings() {
    return view.findings().stream().filter(f -> f.severity() != Finding.Severity.OK).toList();
  }

  private String statuses() {
    long all = view.observations().size();
    if (marked() == 0) {
      return all == 1
          ? "The one observation ran as intended."
          : "All %s observations ran as intended.".formatted(Quantities.number(all));
    }
    String marks =
        Stream.of(Status.DISTURBED, Status.MISSED, Status.FAILED, Status.SKIPPED)
            .filter(status -> view.count(status) > 0)
            .map(status ->
                view.count(status)
                    + " "
                    + (status == Status.MISSED && view.count(status) > 1
                        ? "missed their rate"
                        : Words.status(status)))
            .collect(Collectors.joining(", "));
    return "%s of %s observations ran as intended; %s."
        .formatted(Quantities.number(view.count(Status.OK)), Quantities.number(all), marks);
  }

  private String blocks() {
    int blocks = view.repetitions();
    if (view.offered() && blocks == 1) {
      return "Each rate was tested only once, so small differences may be noise.";
    }
    if (blocks == 1) {
      return "A single measurement block gives no estimate of variance, so small differences may be"
          + " noise.";
    }
    return "Rates are medians over %s measurement blocks.".formatted(blocks);
  }

  long marked() {
    return view.observations().size() - view.count(Status.OK);
  }
}
