package org.ackmark.bench.analysis;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.ResultsException;
import org.ackmark.results.baseline.BaselineGate;
import org.ackmark.results.baseline.Baselines;
import org.ackmark.results.baseline.CpuPool;
import org.ackmark.results.baseline.HeldGuarantees;
import org.ackmark.results.baseline.RunFolder;
import org.ackmark.results.ci.DeclaredGuarantees;
import org.ackmark.results.ci.GateResult;
import org.ackmark.results.compare.Comparison;
import org.ackmark.results.compare.Side;
import org.ackmark.results.files.DurableFile;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.history.Annotation;
import org.ackmark.results.history.History;
import org.ackmark.results.history.PairedNights;
import org.ackmark.results.report.HistoryPage;
import picocli.CommandLine.Option;

/** The options with which {@code ackmark gate} compares a run with stored runs. */
final class BaselineOptions {
  @Option(
      names = "--baseline",
      paramLabel = "DIR",
      description =
          "Judge the run by the baselines or plain runs in this directory (see ackmark baseline),"
              + " or by this file of JMH; without this option, the builds measured within the run"
              + " are compared.")
  private Path baselines;

  @Option(
      names = "--name",
      defaultValue = BaselineGate.MAIN,
      description =
          "Name of the baseline for the run's machine and profile (default: ${DEFAULT-VALUE}).")
  private String name;

  @Option(
      names = "--nights",
      paramLabel = "DIR",
      description =
          "The dated comparisons (--out) of earlier runs with two builds. A regression against the"
              + " same base commit stays open until a run rules it out.")
  private Path nights;

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description = "Also write the history up to this run, with the verdict, as an HTML page.")
  private Path page;

  /**
   * The verdict on the speed, and the series from which it comes; null stands for none.
   *
   * @param lowered says which guarantees are weaker than in the base
   */
  record Speed(
      GateResult result, String lowered, Baselines source, CpuPool series, PairedNights nights) {
    static Speed withoutSeries(GateResult result) {
      return new Speed(result, null, null, null, null);
    }
  }

  /** Returns a gate that prints the command of the CI job, if that has named one. */
  static BaselineGate gate(Baselines baselines, String name, String options) {
    return new BaselineGate(baselines, name, options, System.getenv("ACKMARK_ACCEPT_COMMAND"));
  }

  /** Judges the builds that were measured together with {@code run}. */
  Speed judge(StoredRun run, List<Comparison> builds) {
    List<Comparison> judged = builds;
    PairedNights all = null;
    if (nights != null) {
      all = PairedNights.read(nights).plus(Instant.now(), withCommits(run, builds));
      judged = List.of(all.judgedLast());
    }
    String lowered =
        builds.stream()
            .flatMap(it -> DeclaredGuarantees.ofArm(run, it.candidate().name()).lowered().stream())
            .findFirst()
            .orElse(null);
    return new Speed(
        GateResult.of(run.run().profileName(), run.environment(), judged),
        lowered,
        null,
        null,
        all);
  }

  /** The build of a third-party log is named after its files. */
  private static Comparison withCommits(StoredRun run, List<Comparison> builds) {
    Comparison first = builds.getFirst();
    Side base = withCommit(run, first.base());
    if (builds.size() > 1 || base.commits().isEmpty()) {
      throw new UsageException("--nights needs one candidate, and the commit of the base");
    }
    return first.withBase(base).withCandidate(withCommit(run, first.candidate()));
  }

  private static Side withCommit(StoredRun run, Side side) {
    return Stream.ofNullable(run.run().arms())
        .flatMap(List::stream)
        .filter(arm -> arm.name().equals(side.name()) && arm.git() != null)
        .map(arm -> new Side(side.name(), side.runs(), List.of(arm.git().commit())))
        .findFirst()
        .orElse(side);
  }

  boolean given() {
    return baselines != null;
  }

  Speed judge(StoredRun candidate, Comparisons comparisons) {
    if (nights != null) {
      throw new UsageException("give either --baseline or --nights");
    }
    // A missing directory is normal in the first night, but a missing file is a mistake.
    if (!Files.isDirectory(baselines)
        && (Files.exists(baselines) || baselines.toString().matches(".*\\.(json|s?csv)"))) {
      return withOneResult(StoredRun.inPlace(baselines), candidate, comparisons);
    }
    Baselines found = Baselines.in(baselines);
    if (found instanceof RunFolder folder && folder.singleResult().isPresent()) {
      return withOneResult(folder.singleResult().orElseThrow(), candidate, comparisons);
    }
    BaselineGate gate = gate(found, name, comparisons.options());
    CpuPool series = gate.continuedBy(candidate, comparisons.margins(candidate));
    GateResult result = gate.result(series, Instant.now());
    DeclaredGuarantees declared = HeldGuarantees.of(candidate, found, name);
    String accept = "; " + Comparison.TO_ACCEPT + ": " + gate.acceptance().of(candidate);
    return new Speed(
        declared.uncompared().map(result::withNote).orElse(result),
        declared.lowered().map(why -> why + accept).orElse(null),
        found,
        series,
        null);
  }

  private static Speed withOneResult(StoredRun base, StoredRun candidate, Comparisons comparisons) {
    Comparison files = comparisons.runs(List.of(base), List.of(candidate));
    return Speed.withoutSeries(
        GateResult.of(candidate.run().profileName(), candidate.environment(), List.of(files)));
  }

  /**
   * Writes the page, if one was asked for. It never changes the verdict, so errors cause a note.
   */
  void draw(Speed speed, GateResult result, Terminal terminal) {
    if (page == null) {
      return;
    }
    History history = History.withoutRuns(result);
    if (speed.nights != null) {
      history = speed.nights.history(result);
    } else if (speed.series == null) {
      terminal.note("the page has only the verdict, because no series of runs was read");
    } else {
      history = History.of(speed.source, speed.series, result).annotated(annotations(terminal));
    }
    try {
      DurableFile.replace(page, HistoryPage.render(history, Checkout.versionAndCommit()));
    } catch (ResultsException e) {
      terminal.note("there is no page of this run: " + e.getMessage());
    }
  }

  private List<Annotation> annotations(Terminal terminal) {
    try {
      return HistoryCommand.notes(baselines, null);
    } catch (ResultsException | UsageException e) {
      terminal.note("the page lacks the annotations: " + e.getMessage());
      return List.of();
    }
  }
}
