package org.ackmark.results.show.report;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.ackmark.results.judge.answer.Answers;
import org.ackmark.results.judge.answer.StoreRace;
import org.ackmark.results.judge.answer.ThirdPartyComparison;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.RunSections.Topic;
import org.ackmark.results.show.report.chart.Chart;
import org.ackmark.results.show.report.chart.Charts;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.results.show.table.ResultTable;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Wrapping;

/**
 * Renders the complete HTML report for one benchmark run, or for two runs side by side. The output
 * is deterministic.
 */
public final class Page {
  private final List<RunView> runs;
  private final Path file;

  /** The sections of each run. */
  private final List<RunSections> contents;

  /** The sweep of a single run, whose chart precedes all else. */
  private final Optional<Sweep> sweep;

  /** The rows of each run's picture, in the order of the runs. */
  private final List<Optional<Tradeoffs>> pictured = new ArrayList<>();

  /** The section on key-value stores, which opens a single run that has no picture. */
  private final Optional<Element> stores;

  /** The chart that opens a single run that has neither. */
  private final Optional<Chart<?>> lead;

  /** Creates the page of the runs; its links are relative to {@code file}. */
  public Page(List<RunView> runs, Path file) {
    this.runs = List.copyOf(runs);
    this.file = file;
    this.contents = runs.stream().map(RunSections::of).toList();
    this.sweep = runs.size() == 1 ? contents.getFirst().sweep() : Optional.empty();
    for (int i = 0; i < runs.size(); i++) {
      boolean suits =
          TradeoffPicture.suits(runs.get(i))
              && !StoreRace.of(contents.get(i).tradeoffs()).tellsAll()
              && (sweep.isEmpty()
                  || contents.get(i).answers().advised().stream().distinct().count() > 1);
      pictured.add(suits ? Tradeoffs.main(contents.get(i).tradeoffs()) : Optional.empty());
    }
    Optional<RunView> single =
        Optional.of(runs.getFirst())
            .filter(run -> runs.size() == 1 && run.run().claimsFigures() && sweep.isEmpty());
    this.stores = single.filter(_ -> pictured.getFirst().isEmpty()).flatMap(_ -> stores());
    this.lead =
        single.filter(_ -> pictured.getFirst().isEmpty() && stores.isEmpty()).flatMap(Charts::lead);
  }

  public String render() {
    return new PageFrame(title(), runs.getFirst().run().toolVersion())
        .render(header(), sections(), footer());
  }

  private String title() {
    return "Ackmark: " + String.join(" and ", runs.stream().map(run -> run.run().id()).toList());
  }

  private Element header() {
    List<Answers> answers = contents.stream().map(RunSections::answers).toList();
    Optional<String> headline =
        sweep
            .map(it -> it.sentences().getFirst())
            .or(() -> pictured.getFirst().flatMap(_ -> answers.getFirst().headline()));
    String heading =
        runs.size() == 1
            ? headline.orElse("What an acknowledged write costs here")
            : "Two runs side by side";
    return PageFrame.header(Wrapping.unbroken(heading))
        .also("run")
        .add(Html.beside(runs, false, (run, i) -> opening(run, pictured.get(i), contents.get(i))));
  }

  private List<Element> opening(RunView run, Optional<Tradeoffs> rows, RunSections content) {
    Answers answers = content.answers();
    List<Tradeoffs> ofAllRuns = pictured.stream().flatMap(Optional::stream).toList();
    Optional<Element> picture =
        rows.map(it -> new TradeoffPicture(it, ofAllRuns, answers.merged()).figure())
            .or(() -> stores)
            .or(() -> lead.flatMap(chart -> ChartSection.of(chart, runs)));
    Element subtitle =
        Html.text(
                "p",
                "subtitle",
                Phrases.joined(
                    " · ", content.machine().orElse(""), day(run), run.run().id() + ": "))
            .add(Html.link("#" + TrustSection.ID, new RunNotes(run).word()));
    return List.of(subtitle, AnswerSection.of(run, content, sweep, picture));
  }

  /** The ID of a run begins with its day, unless the user has named it. */
  private static String day(RunView view) {
    String day = LocalDate.ofInstant(view.run().startedAt(), ZoneOffset.UTC).toString();
    return view.run().id().contains(day) ? "" : day;
  }

  /** Only what puts the figures in doubt is not folded away. */
  private List<Element> sections() {
    List<Element> sections = new ArrayList<>();
    RunView first = runs.getFirst();
    if (runs.size() == 2) {
      sections.add(Differences.section(first, runs.getLast()));
    } else {
      first.losses().results().stream()
          .filter(result -> !result.costs().isEmpty()) // the crashes of this run's own driver
          .forEach(result -> sections.addAll(FailureSection.all(result)));
    }
    boolean measured = runs.stream().allMatch(run -> run.run().claimsFigures());
    if (measured) {
      sections.addAll(figures());
    }
    sections.add(Html.chapter("Test conditions", TrustSection.section(runs)));
    Marks.section(runs).ifPresent(sections::add);
    if (measured) {
      sections.add(Glossary.section(contents.stream().map(RunSections::tradeoffs).toList()));
    }
    return sections;
  }

  private List<Element> figures() {
    List<Element> chapters = new ArrayList<>();
    boolean tuned = runs.stream().allMatch(run -> run.tuned().isPresent());
    for (Topic topic : Topic.values()) {
      if (topic.chapter != null && !tuned && (topic != Topic.STORES || stores.isEmpty())) {
        chapter(topic).ifPresent(chapters::add);
      }
    }
    for (Chart<?> chart : Charts.of(runs)) {
      if (!lead.equals(Optional.of(chart)) && !(sweep.isPresent() && chart.equals(Charts.SWEEP))) {
        ChartSection.of(chart, runs).ifPresent(it -> chapters.add(Html.chapter(chart.heading, it)));
      }
    }
    return chapters;
  }

  private Optional<Element> chapter(Topic topic) {
    Element section = Element.of("section").with("id", topic.label());
    for (RunSections run : contents) {
      Document content = run.chapter(topic);
      if (runs.size() > 1 && !content.isEmpty()) {
        section.add(Html.text("h3", run.run().id()));
      }
      section.add(HtmlText.of(content));
    }
    return section.empty() ? Optional.empty() : Optional.of(Html.chapter(topic.chapter, section));
  }

  private Optional<Element> stores() {
    StoreRace race = StoreRace.of(contents.getFirst().tradeoffs());
    if (race.isEmpty()) {
      return Optional.empty();
    }
    Element notes = Element.of("div").add(Html.paragraphs("quiet", race.differences()));
    return Optional.of(
        Html.section("stores", StoreRace.TITLE, race.answer().orElse("Speed and memory"))
            .add(HtmlText.table("Medians over the blocks", race.columns()))
            .add(Html.chapter("How the stores differ", notes)));
  }

  private Element footer() {
    Provenance provenance = new Provenance(file);
    Element details =
        Element.of("section")
            .add(Html.beside(runs, false, (run, _) -> List.of(provenance.of(run))));
    return Element.of("footer", "run").add(Html.chapter("Run details", details));
  }

  /** Explains the terms to a first-time reader. */
  private static final class Glossary {
    private Glossary() {}

    static Element section(List<List<Tradeoffs>> tables) {
      Element terms = Html.facts();
      List<Tradeoff> rows =
          tables.stream().flatMap(List::stream).flatMap(it -> it.rows().stream()).toList();
      ResultTable.legend(rows).forEach((term, meaning) -> Html.fact(terms, term, meaning));
      Html.fact(
          terms,
          "response time",
          "The time from a write's scheduled start to its acknowledgement, including any delay in"
              + " sending. Service time is measured from the actual submission.");
      Html.fact(
          terms,
          "block",
          "One round in which every configuration is measured once. Rates are medians across"
              + " blocks. Percentiles are of all blocks together if the run has its histograms.");
      Html.fact(
          terms,
          "disturbed",
          "The disk's speed changed significantly during the measurement block. Such results are"
              + " flagged, and count towards medians only if there are no undisturbed results.");
      return Html.chapter("Glossary", Element.of("section").with("id", "guide").add(terms));
    }
  }

  /** The origin of a run: command, seed, versions, and links to the raw files. */
  private record Provenance(Path page) {
    /** Reports are not listed among the raw files. */
    private static final String REPORTS = ".html";

    Element of(RunView view) {
      Run run = view.run();
      Element facts = Html.facts();
      Html.fact(facts, "Run", run.id());
      Html.fact(facts, "Command", "ackmark " + String.join(" ", run.command()));
      Html.fact(facts, "Seed", Long.toString(run.seed()));
      Html.fact(facts, "Ackmark", version(run));
      if (run.logGit() != null) {
        Html.fact(facts, "Measured log", commit(run.logGit()));
      }
      String versions = "method " + run.methodVersion() + ", schema " + run.schemaVersion();
      Html.fact(facts, "Versions", versions);
      view.environment().ifPresent(e -> Html.fact(facts, "Machine fingerprint", e.fingerprint()));
      ThirdPartyComparison.describe(view.observations())
          .forEach((log, setup) -> Html.fact(facts, log, setup));
      return Element.of("div").add(facts).add(files(view));
    }

    private static String version(Run run) {
      return run.toolVersion() + (run.git() == null ? "" : ", " + commit(run.git()));
    }

    private static String commit(Run.Git git) {
      return "commit " + git.commit() + (git.dirty() ? ", with uncommitted changes" : "");
    }

    private Element files(RunView view) {
      List<String> names = view.files().stream().filter(name -> !name.endsWith(REPORTS)).toList();
      List<String> raw = names.stream().filter(name -> !isHistogram(name)).toList();
      List<String> histograms = names.stream().filter(Provenance::isHistogram).toList();
      Element part = Element.of("div").add(list(view, raw, "files"));
      if (!histograms.isEmpty()) {
        part.add(
            Html.folded(
                Quantities.count(histograms.size(), "histogram file"),
                list(view, histograms, "files many")));
      }
      return part;
    }

    private static boolean isHistogram(String name) {
      return name.endsWith(".hlog") || name.endsWith(".hgrm");
    }

    private Element list(RunView view, List<String> names, String cssClass) {
      Element list = Element.of("ul", cssClass);
      names.forEach(
          name -> list.add(Element.of("li").add(Html.link(link(view.path().resolve(name)), name))));
      return list;
    }

    /** Returns a link that is relative to the page. */
    private String link(Path file) {
      Path from = page.toAbsolutePath().normalize().getParent();
      Path relative = from.relativize(file.toAbsolutePath().normalize());
      String path =
          StreamSupport.stream(relative.spliterator(), false)
              .map(part -> URLEncoder.encode(part.toString(), StandardCharsets.UTF_8))
              .map(part -> part.replace("+", "%20"))
              .collect(Collectors.joining("/"));
      return "./" + path;
    }
  }

  /** Lists the observations that did not run as intended, grouped by reason. */
  private static final class Marks {
    /** More observations with one reason are counted instead of named. */
    private static final int MAX_NAMED = 6;

    private Marks() {}

    private record Reason(Status status, String why) {}

    static Optional<Element> section(List<RunView> runs) {
      long all = runs.stream().mapToLong(run -> run.observations().size()).sum();
      long marked = runs.stream().mapToLong(run -> new RunNotes(run).marked()).sum();
      if (marked == 0) {
        return Optional.empty();
      }
      String title = "Flagged measurements";
      String message =
          "%s of %s did not run as intended"
              .formatted(Quantities.number(marked), Quantities.count(all, "observation"));
      List<Element> lists = Html.beside(runs, true, (run, _) -> List.of(list(run)));
      return Optional.of(Html.chapter(title, Html.section("marks", title, message).add(lists)));
    }

    static Element list(RunView view) {
      Map<Reason, List<String>> names = new LinkedHashMap<>();
      for (PointResult point : view.points()) {
        for (Observation observation : point.all()) {
          if (observation.status() != Status.OK) {
            Reason reason = new Reason(observation.status(), observation.why());
            names.computeIfAbsent(reason, _ -> new ArrayList<>()).add(name(point, observation));
          }
        }
      }
      Element list = Element.of("ul", "marks");
      names.forEach((reason, all) -> list.add(item(reason, all)));
      return list;
    }

    private static String name(PointResult point, Observation observation) {
      return "%s, block %s".formatted(Words.title(point), observation.block() + 1);
    }

    private static Element item(Reason reason, List<String> names) {
      String all =
          names.size() <= MAX_NAMED ? String.join("; ", names) : names.size() + " observations";
      return Element.of("li")
          .add(Html.text("strong", Words.status(reason.status)))
          .text(": " + reason.why + " ")
          .add(Html.text("span", "quiet", "(" + all + ")"));
    }
  }
}
