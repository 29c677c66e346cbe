package org.ackmark.results.report;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.Run;
import org.ackmark.results.Status;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.report.chart.Chart;
import org.ackmark.results.report.chart.Charts;
import org.ackmark.results.report.svg.Element;
import org.ackmark.results.report.view.PointResult;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.table.MetricColumn;

/**
 * Renders the complete HTML report for one benchmark run, or for two runs side by side. The output
 * is deterministic.
 */
public final class Page {
  private final List<RunView> runs;
  private final Path file;

  /** The chart of a single run that is shown in the header, above the recommendations. */
  private final Optional<Chart<?>> lead;

  /** Creates the page of the runs; its links are relative to {@code file}. */
  public Page(List<RunView> runs, Path file) {
    this.runs = List.copyOf(runs);
    this.file = file;
    this.lead = runs.size() == 1 ? Charts.lead(runs.getFirst()) : Optional.empty();
  }

  public String render() {
    return new PageFrame(title(), runs.getFirst().run().toolVersion())
        .render(header(), sections(), footer());
  }

  private String title() {
    return "Ackmark: " + String.join(" and ", runs.stream().map(run -> run.run().id()).toList());
  }

  private Element header() {
    String heading =
        runs.size() == 1 ? "What an acknowledged write costs here" : "Two runs side by side";
    return PageFrame.header(heading)
        .add(
            Html.beside(
                runs, false, (run, _) -> List.of(subtitle(run), AnswerSection.of(run, lead))));
  }

  /** Returns the run's name and status, with a link to the details. */
  private static Element subtitle(RunView run) {
    return Html.text("p", "subtitle", run.run().id() + ": ")
        .add(Html.link("#" + TrustSection.ID, new RunNotes(run).word()));
  }

  private List<Element> sections() {
    List<Element> sections = new ArrayList<>();
    if (runs.size() == 2) {
      sections.add(Differences.section(runs.getFirst(), runs.getLast()));
    }
    if (runs.size() == 1) {
      runs.getFirst().losses().results().stream()
          .filter(result -> !result.costs().isEmpty()) // the crashes of this run's own driver
          .forEach(result -> sections.addAll(FailureSection.all(result)));
    }
    boolean measured = runs.stream().allMatch(run -> run.run().claimsFigures());
    List<Element> shown = new ArrayList<>();
    if (measured) {
      if (runs.size() == 1) {
        ThirdPartySection.of(runs.getFirst()).ifPresent(shown::add);
        ThirdPartySection.ofStores(runs.getFirst()).ifPresent(shown::add);
        ThirdPartySection.ofEngines(runs.getFirst()).ifPresent(shown::add);
      }
      shown.addAll(runs.size() == 1 ? rankings() : List.of(pairOfRankings()));
      int tables = shown.size();
      Charts.of(runs).stream()
          .filter(chart -> !lead.equals(Optional.of(chart)))
          .forEach(chart -> ChartSection.of(chart, runs).ifPresent(shown::add));
      shown.add(Math.min(Math.max(1, tables), shown.size()), TrustSection.section(runs));
    } else {
      shown.add(TrustSection.section(runs));
    }
    sections.addAll(shown);
    if (runs.size() == 1) {
      Marks.section(runs.getFirst()).ifPresent(sections::add);
    }
    if (measured) {
      sections.add(Glossary.section(runs));
    }
    return sections;
  }

  private List<Element> rankings() {
    List<Element> sections = new ArrayList<>();
    RunView run = runs.getFirst();
    List<RankedPoints> rankings = RankedPoints.of(run);
    for (int i = 0; i < rankings.size(); i++) {
      String id = "ranking" + (i + 1);
      Element section =
          Html.section(id, "Ranked within each guarantee", rankings.get(i).message())
              .add(new RankedTable(rankings.get(i), Charts.names(runs), id, false).element());
      sections.add(section);
    }
    return sections;
  }

  private Element pairOfRankings() {
    return Html.section("ranking", "Side by side", "Ranked within each guarantee")
        .add(Html.beside(runs, true, this::sideOfRankings));
  }

  private List<Element> sideOfRankings(RunView run, int number) {
    List<Element> side = new ArrayList<>();
    for (RankedPoints ranking : RankedPoints.of(run)) {
      String id = "ranking" + number + "-" + side.size() / 2;
      side.add(Html.text("p", "message", ranking.message()));
      side.add(new RankedTable(ranking, Charts.names(runs), id, true).element());
    }
    side.add(Marks.list(run));
    return side;
  }

  private Element footer() {
    Provenance provenance = new Provenance(file);
    return Element.of("footer")
        .add(Html.text("h2", "Run details"))
        .add(Html.beside(runs, false, (run, _) -> List.of(provenance.of(run))));
  }

  /** Explains the terms to a first-time reader. */
  private static final class Glossary {
    private Glossary() {}

    static Element section(List<RunView> runs) {
      Element terms = Html.facts();
      Html.fact(
          terms,
          "guarantee",
          "The type of failure that an acknowledged commit survives. Compare only results with the"
              + " same guarantee.");
      Html.fact(terms, "loss", LossLabels.MEANING);
      Html.fact(terms, "simulated", LossLabels.SIMULATED_MEANING);
      Html.fact(
          terms, "writers", "The number of concurrent writes waiting for an acknowledgement.");
      MetricColumn.ofPage(
              runs.stream()
                  .flatMap(run -> run.points().stream())
                  .map(PointResult::summary)
                  .toList())
          .forEach(column -> Html.fact(terms, column.name(), column.meaning()));
      Html.fact(
          terms,
          "response time",
          "The time from a write's scheduled start to its acknowledgement, including any delay in"
              + " sending. Service time is measured from the actual submission.");
      Html.fact(
          terms,
          "block",
          "One round in which every configuration is measured once. Values are medians across"
              + " blocks. The range shown under each throughput value spans the slowest to the"
              + " fastest block.");
      Html.fact(
          terms,
          "disturbed",
          "The disk's speed changed significantly during the measurement block. Such results are"
              + " flagged, and count towards medians only if there are no undisturbed results.");
      return Html.section("guide", "How to read this", "Glossary").add(terms);
    }
  }

  /** The origin of a run: command, seed, versions, and links to the raw files. */
  private static final class Provenance {
    /** Reports are not listed among the raw files. */
    private static final String REPORTS = ".html";

    private final Path page;

    /** Makes links relative to {@code page}. */
    Provenance(Path page) {
      this.page = page;
    }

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

    static Optional<Element> section(RunView view) {
      long marked = view.observations().size() - view.count(Status.OK);
      if (marked == 0) {
        return Optional.empty();
      }
      String message =
          "%s of %s did not run as intended"
              .formatted(
                  Quantities.number(marked),
                  Quantities.count(view.observations().size(), "observation"));
      return Optional.of(Html.section("marks", "Flagged measurements", message).add(list(view)));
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
          names.size() <= MAX_NAMED
              ? names.stream().collect(Collectors.joining("; "))
              : names.size() + " observations";
      return Element.of("li")
          .add(Html.text("strong", Words.status(reason.status)))
          .text(": " + reason.why + " ")
          .add(Html.text("span", "quiet", "(" + all + ")"));
    }
  }
}
