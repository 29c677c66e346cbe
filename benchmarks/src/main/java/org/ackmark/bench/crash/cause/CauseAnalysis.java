package org.ackmark.bench.crash.cause;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.crash.cause.Finding.Mistake;
import org.ackmark.bench.crash.cause.Operations.Ack;
import org.ackmark.bench.crash.driver.OperationHistory.Line;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.machine.trace.FileCall;
import org.ackmark.bench.machine.trace.RecordedCalls;
import org.ackmark.results.crash.Cause;
import org.ackmark.results.crash.Diagnosis;

/**
 * Finds the cause of a failed crash test, such as a missing fsync. The analysis takes a few
 * seconds, because it mounts several post-crash disk images and runs recovery on them.
 */
public final class CauseAnalysis {
  private static final int MAX_PROVED = 3;
  private static final int MAX_SUSPECTED = 2;

  /** Findings whose scores are this close to the best explain the failure as well. */
  private static final double TIE = 0.5;

  private static final String UNMOUNTABLE = "the file system cannot be mounted after the crash";

  private final Crash crash;
  private final StateVerdict verdict;
  private final CallModel model;
  private final Operations operations;
  private final LostChanges damage;
  private final CauseRanking contrast;
  private final Optional<Ack> lost;

  private CauseAnalysis(
      Crash crash,
      StateVerdict verdict,
      CallModel model,
      Operations operations,
      Snapshots snapshots)
      throws IOException {
    this.crash = crash;
    this.verdict = verdict;
    this.model = model;
    this.operations = operations;
    damage = new LostChanges(model, crash, snapshots.of(crash).orElseThrow(), snapshots);
    contrast = new CauseRanking(model, operations, snapshots);
    lost = operations.oldestLost(verdict);
  }

  /**
   * Explains the failure of a program.
   *
   * @param lines the program's output during the run
   */
  public static Diagnosis of(
      Crash crash, StateVerdict verdict, RecordedCalls calls, List<Line> lines) throws IOException {
    if (!calls.missing().isEmpty()) {
      return withoutCalls(crash, calls.missing());
    }
    Set<String> named = new HashSet<>();
    calls.list().forEach(call -> named.addAll(List.of(call.path(), call.newPath())));
    Snapshots snapshots = new Snapshots(named::contains);
    Optional<Snapshot> prepared = snapshots.of(crash.at(0));
    if (prepared.isEmpty() || snapshots.of(crash).isEmpty()) {
      return withoutCalls(crash, UNMOUNTABLE);
    }
    CallModel model = new CallModel(calls.list(), prepared.get());
    Operations operations = new Operations(lines, calls.list());
    return new CauseAnalysis(crash, verdict, model, operations, snapshots).diagnose(calls.gaps());
  }

  /**
   * Returns a diagnosis that lists only the writes lost by the device.
   *
   * @param why why no calls can be examined, without a full stop
   */
  public static Diagnosis withoutCalls(Crash crash, String why) throws IOException {
    return new Diagnosis(List.of(), dropped(crash), null, why);
  }

  private static List<String> dropped(Crash crash) throws IOException {
    if (crash.dropped().isEmpty()) {
      return List.of();
    }
    return crash
        .whole()
        .mount(directory -> DroppedWrites.describe(crash, Snapshot.of(directory, _ -> true)))
        .orElse(List.of());
  }

  private Diagnosis diagnose(String gaps) throws IOException {
    if (model.hasSeveralKindsOfFiles()) { // otherwise there is nothing to tell apart
      contrast.learn(crash, damage);
    }
    List<Finding> best = best(findings());
    // A sync that the trace has lost would be reported as missing.
    Stream<Cause> shown = best.stream().map(finding -> finding.cause(gaps.isEmpty()));
    Stream<Cause> suspected = suspected(best).map(finding -> finding.cause(false));
    return new Diagnosis(
        Stream.concat(shown, suspected).toList(),
        dropped(crash),
        new LastEvents(model, operations, crash, damage, lost, contrast::matters).around(best),
        !gaps.isEmpty() ? gaps : best.isEmpty() ? unexplained() : null);
  }

  private List<Finding> findings() throws IOException {
    List<Finding> findings =
        new ArrayList<>(new Findings(model, operations, damage, lost, contrast::matters).all());
    if (lost.isPresent()) {
      findings.addAll(new UnseenWrites(model, damage, lost.get(), contrast::matters).all());
    }
    model
        .calls(0, crash.cutNs())
        .filter(call -> call.kind() == FileCall.Kind.MAP && contrast.isMended(call.file()))
        .filter(map -> findings.stream().noneMatch(f -> f.call().file() == map.file()))
        .findFirst()
        .ifPresent(map ->
            findings.add(
                new Finding(
                    Mistake.TORN,
                    map,
                    List.of(),
                    "only some of the memory-mapped writes to %s reached the disk"
                        .formatted(Sentences.quoted(map.path())),
                    false,
                    false)));
    return findings;
  }

  /** Returns the findings that explain the failure best, one for each kind of file and mistake. */
  private List<Finding> best(List<Finding> findings) {
    Map<Finding, Double> scores = new HashMap<>();
    for (Finding finding : findings) {
      double score = contrast.score(finding, verdict.text());
      // Destroyed data may be of no more use in the states that pass.
      if (score > 0 || (finding.mistake().destroys() && contrast.matters(finding.call().file()))) {
        scores.put(finding, score);
      }
    }
    double top = scores.values().stream().mapToDouble(s -> s).max().orElse(0);
    long nearNs = lost.map(Ack::ackedNs).orElse(crash.cutNs());
    Set<String> seen = new HashSet<>();
    Set<FileCall> blamed = new HashSet<>();
    return findings.stream()
        .filter(finding -> scores.containsKey(finding) && scores.get(finding) >= top - TIE)
        .sorted(
            Comparator.comparingDouble((Finding finding) -> -scores.get(finding))
                .thenComparingLong(finding -> Math.abs(finding.call().startNs() - nearNs)))
        .filter(finding -> seen.add(kind(finding)) && blamed.add(finding.call()))
        .limit(MAX_PROVED)
        .toList();
  }

  private String kind(Finding finding) {
    return finding.mistake() + " " + model.patternOf(finding.call().file());
  }

  private Stream<Finding> suspected(List<Finding> proved) {
    return new UnsafeCalls(model, operations, crash.cutNs())
        .all().stream()
            .filter(finding -> !contrast.isHarmless(finding))
            .filter(finding -> proved.stream().noneMatch(f -> kind(f).equals(kind(finding))))
            .limit(MAX_SUSPECTED);
  }

  private String unexplained() {
    for (FileCall call : model.calls()) {
      if (call.failed() && call.kind() == FileCall.Kind.WRITE) {
        return "see how the program handles the failed %s of %s"
            .formatted(Sentences.quoted(call.name()), Sentences.quoted(call.path()));
      }
      if (call.kind() == FileCall.Kind.ASYNC_SETUP) {
        return "the program calls %s, and asynchronous writes and syncs cannot be traced"
            .formatted(Sentences.quoted(call.name()));
      }
      if (call.kind() == FileCall.Kind.MAP && contrast.matters(call.file())) {
        return "the program memory-maps %s, and memory-mapped writes cannot be traced"
            .formatted(Sentences.quoted(call.path()));
      }
    }
    return "no lost change explains the failure: other crashes lost the same unsynced changes, if"
        + " any, and passed the check";
  }
}
