package org.ackmark.results.show.report;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.answer.Answers;
import org.ackmark.results.judge.answer.BackgroundComparison;
import org.ackmark.results.judge.answer.LoadAnswer;
import org.ackmark.results.judge.answer.OverriddenSettings;
import org.ackmark.results.judge.answer.SizeLatencies;
import org.ackmark.results.judge.answer.StoreComparison;
import org.ackmark.results.judge.answer.StoreRace;
import org.ackmark.results.judge.answer.ThirdPartyComparison;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Fault;
import org.ackmark.results.model.Labelled;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.table.LoadText;
import org.ackmark.results.show.table.MachineLine;
import org.ackmark.results.show.table.ResultTable;
import org.ackmark.results.show.table.WorkingVariants;
import org.ackmark.results.text.Document;

/** The sections of a run, for the end of its command, for printing it again, and for its page. */
public record RunSections(
    Run run,
    List<Observation> observations,
    LossEvidence evidence,
    List<Tradeoffs> tradeoffs,
    Answers answers,
    Optional<String> machine) {

  /** The sections in their order. */
  public enum Topic implements Labelled {
    TABLES("All results"),
    RIVALS("Third-party logs"),
    STORES(StoreRace.TITLE),
    ENGINES("Third-party replicated stores"),
    SIZES("Commit time by record size"),
    BACKGROUND(null),
    FINDINGS(null),
    ANSWERS(null);

    /** Its title on a page; null if the page draws it instead. */
    final String chapter;

    Topic(String chapter) {
      this.chapter = chapter;
    }
  }

  /** Blocks while it reads the histograms in the run's directory. */
  public static RunSections of(
      Run run, List<Observation> observations, LossEvidence evidence, PooledTails tails) {
    return of(
        run, observations, evidence, Tradeoffs.of(observations, evidence, tails), tails.run());
  }

  public static RunSections of(RunView view) {
    return of(view.run(), view.observations(), view.evidence(), view.tradeoffs(), view.path());
  }

  private static RunSections of(
      Run run,
      List<Observation> observations,
      LossEvidence evidence,
      List<Tradeoffs> tables,
      Path directory) {
    return new RunSections(
        run,
        observations,
        evidence,
        tables,
        Answers.of(run, observations, evidence, tables),
        MachineLine.in(directory, observations));
  }

  public ThirdPartyComparison rivals() {
    return ThirdPartyComparison.of(run, observations, tradeoffs);
  }

  public List<BackgroundComparison> background() {
    return BackgroundComparison.in(observations, evidence.findings());
  }

  /** Returns the rows along what the user varied; empty if that is only the log. */
  public Optional<Sweep> sweep() {
    return Sweep.of(run, tradeoffs);
  }

  /** Returns a sentence for each limit that overrides a setting of the user. */
  public List<String> overridden() {
    return isTuning() ? List.of() : OverriddenSettings.of(observations, run::variantOf);
  }

  private Document findings() {
    Document text = new Document(4);
    sweep().ifPresent(it -> it.sentences().forEach(text::strong));
    overridden().forEach(text::warning);
    return text.isEmpty() ? text : text.space();
  }

  /** Returns all sections. */
  public Document document(boolean verbose) {
    if (!run.claimsFigures()) {
      return WorkingVariants.document(observations);
    }
    Document text =
        Stream.of(Topic.values())
            .map(topic -> section(topic, verbose))
            .filter(section -> !section.isEmpty())
            .reduce(Document::apart)
            .orElseGet(Document::new);
    if (!verbose && isRace()) {
      text.faint("For the results of all logs and workloads, see the report or use --verbose.");
    } else if (!isOffered() && run.arms() == null) { // compared builds end with their verdict
      text.apart(new ResultTable(tradeoffs, sweep(), !verbose).key());
    }
    // The answer of a load test comes first, and has the line below it.
    return machine
        .filter(_ -> !text.isEmpty() && !isOffered())
        .map(line -> new Document(2).paragraph(line).add(text))
        .orElse(text);
  }

  /** Returns one section; empty if the run has nothing for it. */
  Document section(Topic topic, boolean verbose) {
    return switch (topic) {
      case TABLES -> tables(verbose);
      case RIVALS -> rivals().document();
      case STORES -> StoreRace.of(tradeoffs).document();
      case ENGINES -> StoreComparison.of(tradeoffs).document();
      case SIZES ->
          SizeLatencies.document(
              isOffered() && !verbose
                  ? LoadAnswer.of(run, observations).sizes()
                  : SizeLatencies.in(observations));
      case BACKGROUND -> BackgroundComparison.document(background());
      case FINDINGS -> findings();
      case ANSWERS -> answers.document(verbose);
    };
  }

  private Document tables(boolean verbose) {
    if (isOffered()) {
      return LoadText.document(LoadAnswer.of(run, observations), evidence, machine, verbose);
    }
    return verbose || !isRace()
        ? new ResultTable(tradeoffs, sweep(), !verbose).document()
        : new Document();
  }

  /** Returns a section as a page shows it. */
  Document chapter(Topic topic) {
    if (topic != Topic.TABLES) {
      return section(topic, true);
    }
    // The settings of an unfinished tuning share their names, so no table could tell them apart.
    return isOffered() && !isTuning()
        ? LoadText.tables(LoadAnswer.of(run, observations), evidence, true)
        : new ResultTable(
                tradeoffs.stream().filter(RunSections::showsCapacity).toList(), sweep(), false)
            .figures();
  }

  /** Offered rates, faults and the reopening of a store have sections of their own on a page. */
  private static boolean showsCapacity(Tradeoffs table) {
    return !table.work().benchmark().equals(Point.LOAD)
        && Fault.of(table.load()).isEmpty()
        && table.rows().stream()
            .noneMatch(row -> row.summary().metrics().containsKey(StoreRace.REOPEN_NS));
  }

  boolean isTuning() {
    return run.profileName().equals("tune");
  }

  boolean isOffered() {
    return observations.stream().anyMatch(it -> it.point().benchmark().equals(Point.LOAD));
  }

  /** Another section sums up a race, whose table has a row for each tuning under each load. */
  private boolean isRace() {
    return (run.profile().path("finalists").asInt(0) > 0 && rivals().peak().isPresent())
        || StoreRace.of(tradeoffs).tellsAll()
        || (!isOffered() && BackgroundComparison.tellAll(observations));
  }
}
