package org.ackmark.bench.crash.cause;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.crash.cause.Finding.Mistake;
import org.ackmark.bench.crash.cause.Operations.Ack;
import org.ackmark.bench.crash.driver.OperationHistory.Line;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.RecordedCalls;
import org.ackmark.results.judge.crash.Cause;
import org.ackmark.results.judge.crash.Diagnosis;

/**
 * Finds the cause of a failed crash test, such as a missing fsync. The analysis takes a few
 * seconds, because it mounts several post-crash disk images and runs recovery on them.
 */
public final class CauseAnalysis {
  private static final int MAX_PROVED = 3;
  private static final int MAX_SUSPECTED = 3;
  private static final int MAX_REPAIRED = 6; // each kind of file costs a recovery

  /** Findings whose scores are this close to the best explain the failure as well. */
  private static final double TIE = 0.5;

  private static final String UNMOUNTABLE = "the file system cannot be mounted after the crash";
  private static final String UNDECIDED = "no test showed which lost change, if any, did the harm";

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
    Optional<Ack> oldest = operations.oldestLost(verdict);
    // A check that accepts the old files misses those, and not the result of the command.
    lost =
        oldest.filter(Ack::endsCommand).isPresent()
                && crash.at(0).mount(crash::passes).orElse(false)
            ? Optional.empty()
            : oldest;
  }

  /**
   * Explains the failure of a program.
   *
   * @param lines the program's output during the run
   */
  public static Diagnosis of(
      Crash crash, StateVerdict verdict, RecordedCalls calls, List<Line> lines) throws IOException {
    return of(crash, verdict, calls, new Operations(lines, calls.list()));
  }

  private static Diagnosis of(
      Crash crash, StateVerdict verdict, RecordedCalls calls, Operations operations)
      throws IOException {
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

    // With several operations in flight, only its time links a write to one of them. If theirs are
    // unseen, a write of a background task would be blamed. A ring of io_uring is no sign of that,
    // because every Node.js process sets one up.
    String gaps =
        model.calls().stream()
            .filter(call ->
                call.name().equals("io_setup") && operations.overlap() && calls.gaps().isEmpty())
            .findFirst()
            .map(CauseAnalysis::untraced)
            .orElse(calls.gaps());
    return new CauseAnalysis(crash, verdict, model, operations, snapshots).diagnose(gaps);
  }

  private static String untraced(FileCall setup) {
    return "the program calls %s, and asynchronous writes and syncs cannot be traced"
        .formatted(Sentences.quoted(setup.name()));
  }

  /** Explains the failure of a Java log. */
  public static Diagnosis ofLog(
      Crash crash, StateVerdict verdict, RecordedCalls calls, List<Commit> commits)
      throws IOException {
    // A recovery in this process can't be stopped, so one that hangs is not repeated.
    return verdict.found().fault() == RecoveryFinding.ContentFault.LATE
        ? withoutCalls(crash, "the recovery did not end in time")
        : of(crash, verdict, calls, new Operations(commits));
  }

  /**
   * Returns a diagnosis that lists only the writes lost by the device.
   *
   * @param why why no calls can be examined, without a full stop
   */
  private static Diagnosis withoutCalls(Crash crash, String why) throws IOException {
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
    contrast.learn(crash, damage);
    Findings all = new Findings(model, operations, damage, lost, contrast::matters);
    List<Finding> findings = findings(all);
    List<Finding> likely = likely(findings);
    // A sync that the trace has lost would be reported as missing.
    List<Finding> proved = gaps.isEmpty() ? best(proved(all, findings, likely)) : List.of();
    List<Finding> shown = proved.isEmpty() ? likely : proved;
    Set<String> seen = new HashSet<>();
    List<Cause> causes =
        Stream.concat(shown.stream(), unsafe())
            .filter(f -> seen.add(kind(f)))
            .limit((long) proved.size() + MAX_SUSPECTED)
            .map(f -> f.cause(proved.contains(f)))
            .toList();
    return new Diagnosis(
        causes,
        dropped(crash),
        new LastEvents(model, operations, crash, damage, lost, contrast::matters)
            .around(best(shown)),
        !gaps.isEmpty()
            ? gaps
            : shown.isEmpty() ? unexplained() : proved.isEmpty() ? UNDECIDED : null);
  }

  /** Returns the findings that a repair confirms, or that alone remain to explain the failure. */
  private List<Finding> proved(Findings all, List<Finding> findings, List<Finding> likely)
      throws IOException {
    Repairs repairs = new Repairs(model, crash);
    for (Change write :
        model.changes().reversed().stream()
            .filter(c -> lost.isEmpty() && damage.isTorn(c) && c.end() <= c.sizeBefore())
            .limit(MAX_PROVED)
            .toList()) {
      if (repairs.passesWithout(write)) {
        return all.torn(write).stream().toList();
      }
    }
    List<Finding> left = Findings.narrowed(likely, f -> contrast.isMended(f.call().file()));
    boolean mendedAlone =
        byKindOfFile(left).size() == 1 && contrast.isMended(left.getFirst().call().file());
    left = Findings.narrowed(left, this::isNamedAsDestroyed);
    left = Findings.narrowed(left, f -> f.ofLost() || (lost.isPresent() && f.mistake().destroys()));
    left = Findings.narrowed(left, f -> !contrast.isSurvived(f));
    if (left.isEmpty()
        || mendedAlone
        || (byKindOfFile(left).size() == 1 && isEvident(left.getFirst()))) {
      return left;
    }
    // Every crash falls between two changes. They are to blame only if undoing the first helps.
    if (left.getFirst().mistake() == Mistake.HALF_DONE) {
      FileCall first = left.getFirst().related().getFirst();
      return repairs.mends(first.file(), crash.at(first.startNs()))
          ? left.subList(0, 1)
          : List.of();
    }
    List<List<Finding>> groups =
        byKindOfFile(
            Stream.concat(
                    likely.stream(),
                    findings.stream().filter(f -> contrast.matters(f.call().file())))
                .distinct()
                .toList());
    for (Crash donor : donors(left.getFirst())) {
      List<List<Finding>> needed = repairs.needed(groups, donor);
      if (!needed.isEmpty()) {
        return likely.stream()
            .filter(f -> f.mistake() != Mistake.HALF_DONE)
            .filter(f -> needed.stream().anyMatch(group -> group.contains(f)))
            .toList();
      }
    }
    return List.of();
  }

  /** Returns the states that may hold intact files. */
  private List<Crash> donors(Finding finding) {
    Crash old = crash.at(operations.beganBefore(finding.call().startNs()));
    return !crash.dropped().isEmpty()
        ? List.of(crash.whole())
        // The end of the run mends a program's only kind of file, whatever went wrong.
        : (lost.isPresent() || operations.overlap()) && model.hasSeveralKindsOfFiles()
            ? List.of(crash.at(Long.MAX_VALUE), old)
            : List.of(old);
  }

  private List<List<Finding>> byKindOfFile(List<Finding> findings) {
    Map<String, List<Finding>> groups = new LinkedHashMap<>();
    List<String> patterns = findings.stream().map(f -> model.patternOf(f.call().file())).toList();
    for (Finding finding : findings) { // a lost directory takes its files with it
      String own = model.patternOf(finding.call().file());
      String top =
          patterns.stream()
              .filter(other -> own.startsWith(other + "/"))
              .sorted()
              .findFirst()
              .orElse(own);
      groups.computeIfAbsent(top, _ -> new ArrayList<>()).add(finding);
    }
    return groups.values().stream().limit(MAX_REPAIRED).toList();
  }

  private boolean isNamedAsDestroyed(Finding finding) {
    return finding.mistake().destroys() && contrast.isNamed(finding, verdict.text());
  }

  /** Returns whether a finding without a rival needs no repair to confirm it. */
  private boolean isEvident(Finding finding) {
    if (contrast.isSurvived(finding) && !isNamedAsDestroyed(finding)) {
      return false;
    }
    if (contrast.isMended(finding.call().file())
        || (finding.mistake().destroys() && !operations.overlap())) {
      return true;
    }
    if (lost.isEmpty()) {
      return !operations.overlap()
          && (finding.mistake() != Mistake.HALF_DONE || !model.hasSeveralKindsOfFiles());
    }
    // The lost write may be that of another operation, which rightly waited for its sync.
    long laterNs = operations.begunAfter(finding.call()).map(Ack::ackedNs).orElse(Change.NEVER);
    List<Change> during =
        model.changesOf(finding.call().file()).stream()
            .filter(c -> lost.get().spans(c.call()))
            .toList();
    return finding.ofLost()
        && (!operations.overlap()
            || during.stream().allMatch(damage::lacks)
            || during.stream()
                .anyMatch(c -> c.call().equals(finding.call()) && c.isUnsyncedAt(laterNs)));
  }

  private List<Finding> findings(Findings all) throws IOException {
    List<Finding> findings = new ArrayList<>(all.all(contrast::isDropped));
    if (lost.isPresent()) {
      findings.addAll(new UnseenWrites(model, damage, lost.get(), contrast::matters).all());
    }
    model
        .calls(0, crash.cutNs())
        .filter(call -> call.kind() == FileCall.Kind.MAP && contrast.isMended(call.file()))
        .filter(map -> findings.stream().noneMatch(f -> f.call().file() == map.file()))
        .findFirst()
        .ifPresent(map -> {
          String sentence =
              "only some of the memory-mapped writes to %s reached the disk"
                  .formatted(Sentences.quoted(map.path()));
          findings.add(new Finding(Mistake.TORN, map, List.of(), sentence, false, false));
        });
    return findings;
  }

  /** Returns the findings that may explain the failure, the likeliest first. */
  private List<Finding> likely(List<Finding> findings) {
    Map<Finding, Double> scores = new HashMap<>();
    for (Finding finding : findings) {
      double score = contrast.score(finding, verdict.text());
      // Destroyed data may be of no more use in the states that pass.
      if (contrast.matters(finding.call().file())
          ? score > 0 || finding.mistake().destroys()
          : contrast.isMended(finding.call().file())) {
        scores.put(finding, score);
      }
    }

    long nearNs = lost.map(Ack::ackedNs).orElse(crash.cutNs());
    return findings.stream()
        .filter(scores::containsKey)
        .sorted(
            Comparator.comparingDouble((Finding finding) -> -scores.get(finding))
                .thenComparingLong(finding -> Math.abs(finding.call().startNs() - nearNs)))
        .toList();
  }

  /** Returns the first of such findings, one for each kind of file and mistake. */
  private List<Finding> best(List<Finding> likely) {
    Set<String> seen = new HashSet<>();
    Set<FileCall> blamed = new HashSet<>();
    return likely.stream()
        .takeWhile(f ->
            contrast.score(f, verdict.text())
                >= contrast.score(likely.getFirst(), verdict.text()) - TIE)
        .filter(finding -> seen.add(kind(finding)) && blamed.add(finding.call()))
        .limit(MAX_PROVED)
        .toList();
  }

  private String kind(Finding finding) {
    return finding.mistake() + " " + model.patternOf(finding.call().file());
  }

  private Stream<Finding> unsafe() {
    return new UnsafeCalls(model, operations, crash.cutNs())
        .all().stream().filter(finding -> !contrast.isHarmless(finding));
  }

  private String unexplained() {
    for (FileCall call : model.calls()) {
      // The kill after the crash fails a write that is paused.
      if (call.failed() && call.kind() == FileCall.Kind.WRITE && call.endNs() - crash.cutNs() < 0) {
        return "see how the program handles the failed %s of %s"
            .formatted(Sentences.quoted(call.name()), Sentences.quoted(call.path()));
      }
      if (call.kind() == FileCall.Kind.ASYNC_SETUP) {
        return untraced(call);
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
