package org.ackmark.bench.analysis;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.baseline.BaselineGate;
import org.ackmark.results.judge.baseline.Baselines;
import org.ackmark.results.judge.baseline.CpuPool;
import org.ackmark.results.judge.baseline.HeldGuarantees;
import org.ackmark.results.judge.baseline.RunFolder;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.JmhRounds;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.PairedComparison;
import org.ackmark.results.judge.compare.Side;
import org.ackmark.results.judge.compare.UnpairedComparison;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.gate.DeclaredGuarantees;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.judge.history.PairedNights;
import org.ackmark.results.model.Arm;
import org.ackmark.results.store.StoredRun;

/**
 * Judges the speed and the guarantees of a run, for {@code gate} and the CI job, and compares
 * builds for {@code compare} and {@code run}. It reads files, and writes none. Immutable.
 *
 * @param arm the build to compare with the base; null for every candidate
 * @param baselines the stored runs to compare with; null to compare the builds within the run
 * @param nights the comparisons of earlier runs with two builds; null for none
 * @param acceptCommand what the user is told to type to accept a run; null for {@code baseline
 *     promote}
 */
public record Gate(
    MarginChoice margin,
    String arm,
    Path baselines,
    String name,
    Path nights,
    String acceptCommand) {
  /** Tells {@code baseline promote} the command with which a CI job accepts a run. */
  public static final String ACCEPT_VARIABLE = "ACKMARK_ACCEPT_COMMAND";

  public Gate {
    if (baselines != null && nights != null) {
      throw new UsageException("give either --baseline or --nights");
    }
  }

  /** Returns a gate that compares the builds within a run; null stands for the default margin. */
  public static Gate withMargin(String margin) {
    return new Gate(new MarginChoice(margin), null, null, BaselineGate.MAIN, null, null);
  }

  /** Returns a gate that compares with stored runs. */
  public Gate against(Path stored, String command) {
    return new Gate(margin, arm, stored, name, nights, command);
  }

  /** Returns a gate that keeps the regressions of earlier nights open. */
  public Gate after(Path earlier) {
    return new Gate(margin, arm, baselines, name, earlier, acceptCommand);
  }

  /** Returns the margins by which the rounds are judged. */
  public Margins margins(JmhRounds rounds) {
    return margin.margins(rounds.candidate().getLast());
  }

  /** Compares two builds of a JMH suite. */
  public Judgement judge(JmhRounds rounds) {
    return ofBuilds(rounds.candidate().getLast(), List.of(rounds.compared(margins(rounds))))
        .withNewBenchmarks(!rounds.added().isEmpty());
  }

  /**
   * Judges a run, with the crash tests of its code.
   *
   * @throws UsageException if there is nothing to compare it with, or a test is of other code
   * @throws org.ackmark.results.model.ResultsException if a file can't be read
   */
  public Judgement judge(Path run, List<CrashResult> crashes) {
    if (JmhRounds.areIn(run) && baselines == null) {
      if (!crashes.isEmpty()) {
        throw new UsageException(CandidateBuild.JMH_NAMES_NO_CODE);
      }
      return judge(JmhRounds.read(run));
    }
    StoredRun candidate = StoredRun.read(run);
    Judgement speed =
        baselines == null ? ofBuilds(candidate, speedOfBuilds(candidate)) : byBaselines(candidate);
    return speed.with(
        new CandidateBuild(candidate, speed.result()).judge(speed.lowered(), crashes));
  }

  /** Compares the speed and the declared guarantees of a run's candidates with its base. */
  List<Comparison> compare(StoredRun run) {
    return speedOfBuilds(run).stream()
        .map(it -> DeclaredGuarantees.ofArm(run, it.candidate().name()).applyTo(it))
        .toList();
  }

  /** Compares the speed and the declared guarantees of runs from different times. */
  Comparison compare(List<StoredRun> base, List<StoredRun> candidate) {
    return DeclaredGuarantees.ofRuns(base.getLast(), candidate.getLast())
        .applyTo(UnpairedComparison.of(base, candidate, marginsOfOneKind(base, candidate)));
  }

  /** Shows the effect of a change of environment, without a verdict. */
  Comparison across(List<StoredRun> base, List<StoredRun> candidate) {
    return UnpairedComparison.across(base, candidate, marginsOfOneKind(base, candidate));
  }

  /** Throws a UsageException if only some of the runs are JMH's own results. */
  private Margins marginsOfOneKind(List<StoredRun> base, List<StoredRun> candidate) {
    boolean jmh = candidate.getFirst().fromJmh();
    if (Stream.concat(base.stream(), candidate.stream()).anyMatch(run -> run.fromJmh() != jmh)) {
      throw new UsageException(
          "JMH's JSON can't be compared with a run of Ackmark; specify two of the same kind");
    }
    return margin.margins(candidate.getFirst());
  }

  private List<Comparison> speedOfBuilds(StoredRun run) {
    if (run.fromJmh()) {
      throw new UsageException(
          "a file of JMH holds only one build; specify the base's file or a directory of baselines"
              + " with gate --baseline");
    }
    List<Arm> arms = run.run().arms() == null ? List.of() : run.run().arms();
    if (arms.isEmpty()) {
      throw new UsageException(
          "run %s measured only one build; compare it with stored runs using gate --baseline DIR, or measure two builds with run --against"
              .formatted(run.run().id()));
    }
    List<Arm> chosen =
        arms.stream()
            .filter(a -> arm == null ? a.role() == Arm.Role.CANDIDATE : a.name().equals(arm))
            .toList();
    if (chosen.isEmpty() && arm == null) {
      chosen = run.run().arms(Arm.Role.CONTROL);
    }
    if (chosen.isEmpty()) {
      List<String> names = arms.stream().map(Arm::name).toList();
      throw new UsageException(
          "run %s has no build '%s', only %s"
              .formatted(run.run().id(), arm, String.join(", ", names)));
    }
    return PairedComparison.of(run, chosen, margin.margins(run));
  }

  private Judgement ofBuilds(StoredRun run, List<Comparison> builds) {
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
    GateResult result = GateResult.of(run.run().profileName(), run.environment(), judged);
    return new Judgement(result, lowered, false, all, null);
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

  private Judgement byBaselines(StoredRun candidate) {
    // A missing directory is normal in the first night, but a missing file is a mistake.
    if (!Files.isDirectory(baselines)
        && (Files.exists(baselines) || baselines.toString().matches(".*\\.(json|s?csv)"))) {
      return byOneResult(StoredRun.inPlace(baselines), candidate);
    }
    Baselines found = Baselines.in(baselines);
    if (found instanceof RunFolder folder && folder.singleResult().isPresent()) {
      return byOneResult(folder.singleResult().orElseThrow(), candidate);
    }
    BaselineGate gate = new BaselineGate(found, name, margin.option(), acceptCommand);
    CpuPool series = gate.continuedBy(candidate, margin.margins(candidate));
    GateResult result = gate.result(series, Instant.now());
    DeclaredGuarantees declared = HeldGuarantees.of(candidate, found, name);
    String accept = "; " + Comparison.TO_ACCEPT + ": " + gate.acceptance().of(candidate);
    return new Judgement(
        declared.uncompared().map(result::withNote).orElse(result),
        declared.lowered().map(why -> why + accept).orElse(null),
        false,
        null,
        new Judgement.StoredSeries(baselines, found, series));
  }

  private Judgement byOneResult(StoredRun base, StoredRun candidate) {
    Comparison files = compare(List.of(base), List.of(candidate));
    return Judgement.of(
        GateResult.of(candidate.run().profileName(), candidate.environment(), List.of(files)));
  }
}
