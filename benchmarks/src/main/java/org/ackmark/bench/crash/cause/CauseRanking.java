package org.ackmark.bench.crash.cause;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.ackmark.bench.trace.FileCall;

/**
 * Ranks the possible causes of a failed crash test. Not every lost write is a cause, because most
 * programs deliberately leave some files unsynced. This class therefore looks at other simulated
 * crashes of the same run, from which the program recovered correctly. If those crashes lost the
 * same data, that loss is unlikely to be the cause. Not thread-safe.
 */
final class CauseRanking {
  private static final long MAX_NS = 2_000_000_000L; // no other crash is tried after this time
  private static final int MAX_UNREAD = 2; // each costs a recovery

  // What each kind of evidence adds to the weight of a mistake.
  private static final double MENDED_BY_DROPPED_WRITES = 6;
  private static final double NEVER_READ = -5;
  private static final double OF_LOST_OPERATION = 2;
  private static final double NAMED_BY_FAILURE = 1;
  private static final double SAME_IN_SOME_PASSING = -2;
  private static final double SAME_IN_ALL_PASSING = -3;
  private static final double UNSYNCED_IN_ALL_PASSING = -2;

  private final CallModel model;
  private final Operations operations;
  private final Snapshots snapshots;
  private final ReadFiles reads = new ReadFiles();
  private final Map<Long, Boolean> matters = new HashMap<>();
  private final List<List<Finding>> passing = new ArrayList<>();
  private final Set<Long> mended = new HashSet<>();

  private final Set<FileCall> dropped = new HashSet<>();

  private record Tried(Snapshot files, boolean passes) {}

  CauseRanking(CallModel model, Operations operations, Snapshots snapshots) {
    this.model = model;
    this.operations = operations;
    this.snapshots = snapshots;
  }

  /** Recovers states around a failing one for a few seconds. */
  void learn(Crash failing, LostChanges damage) throws IOException {
    long deadline = System.nanoTime() + MAX_NS;
    List<LostChanges> passed = new ArrayList<>();
    if (!failing.dropped().isEmpty()) {
      Optional<LostChanges> whole = ifPassing(failing.whole());
      whole.ifPresent(passed::add);
      whole.ifPresent(other -> compare(damage, other));
    }
    if (!model.hasSeveralKindsOfFiles()) {
      return; // there is nothing to tell apart
    }
    // Empty files stand in for the missing ones, to see whether the recovery looks for them.
    Set<String> names = new HashSet<>(model.namesAt(failing.cutNs()));
    model.changes().stream()
        .filter(change -> change.is(FileCall.Kind.MKDIR))
        .forEach(change -> names.removeAll(model.namesOf(change.file())));
    failing.mount(directory -> reads.passes(failing, directory, names));
    for (Crash other : failing.others()) {
      if (System.nanoTime() < deadline) {
        ifPassing(other).ifPresent(passed::add);
      }
    }
    reads.tryFilled(failing, names);
    // A check may look only at the name or size of a file.
    for (Change unread :
        model.changes(0, failing.cutNs()).reversed().stream()
            .filter(c -> c.is(FileCall.Kind.UNLINK) || c.shortens() || c.publishes())
            .filter(c -> !damage.lacks(c) && !matters(c.file()))
            .limit(MAX_UNREAD)
            .toList()) {
      if (new Repairs(model, failing)
          .mends(unread.file(), failing.at(operations.beganBefore(unread.startNs())))) {
        matters.put(unread.file(), true);
      }
    }
    for (LostChanges each : passed) {
      passing.add(
          new Findings(model, operations, each, Optional.empty(), this::matters).all(_ -> false));
    }
  }

  private Optional<LostChanges> ifPassing(Crash crash) throws IOException {
    Optional<Tried> tried =
        crash.mount(directory -> {
          Snapshot files = snapshots.read(directory);
          return new Tried(files, reads.passes(crash, directory, files.names()));
        });
    return tried.isPresent() && tried.get().passes
        ? Optional.of(new LostChanges(model, crash, tried.get().files, snapshots))
        : Optional.empty();
  }

  /** Notes the files that differ from those of the same crash without its dropped writes. */
  private void compare(LostChanges failing, LostChanges whole) {
    for (FileCall call : model.calls()) {
      if (!mended.contains(call.file())
          && call.kind() == FileCall.Kind.MAP
          && !failing.entry(call.file()).equals(whole.entry(call.file()))) {
        mended.add(call.file());
      }
    }
    model.changes().stream()
        .filter(change -> failing.hasLessOf(change, whole))
        .forEach(change -> dropped.add(change.call()));
    dropped.forEach(call -> mended.add(call.file()));
  }

  /** Returns whether a recovery may read a file. */
  boolean matters(long file) {
    return matters.computeIfAbsent(file, _ -> !reads.ignores(model.namesOf(file)));
  }

  /** Returns whether the state passes if the device keeps its writes, which change this file. */
  boolean isMended(long file) {
    return mended.contains(file);
  }

  /** Returns whether those dropped writes hold a part of what a call changed. */
  boolean isDropped(FileCall call) {
    return dropped.contains(call);
  }

  /**
   * Returns how well a finding explains the failure; the higher, the better.
   *
   * @param failure what the verdict says, which may quote the program
   */
  double score(Finding finding, String failure) {
    long file = finding.call().file();
    double same = share(finding, other -> other.mistake() == finding.mistake());
    double unsynced = finding.acknowledged() ? share(finding, Finding::acknowledged) : 0;

    return finding.mistake().weight
        + (isMended(file) ? MENDED_BY_DROPPED_WRITES : 0)
        + (matters(file) ? 0 : NEVER_READ)
        + (finding.ofLost() ? OF_LOST_OPERATION : 0)
        + (isNamed(finding, failure) ? NAMED_BY_FAILURE : 0)
        + (same > 0
            ? SAME_IN_SOME_PASSING + same * SAME_IN_ALL_PASSING
            : unsynced * UNSYNCED_IN_ALL_PASSING);
  }

  boolean isNamed(Finding finding, String failure) {
    return model.namesOf(finding.call().file()).stream()
        .map(name -> name.substring(name.lastIndexOf('/') + 1))
        .anyMatch(List.of(failure.split("[\\s/'\"`:,;()]+"))::contains);
  }

  /** Returns whether a state passes although it shows the same mistake. */
  boolean isSurvived(Finding finding) {
    return share(finding, other -> other.mistake() == finding.mistake()) > 0;
  }

  /** Returns whether a file of this purpose lacks acknowledged changes in a state that passes. */
  boolean isHarmless(Finding finding) {
    return !matters(finding.call().file()) || share(finding, Finding::acknowledged) > 0;
  }

  /** Returns the share of passing states with such a finding about a file of the same purpose. */
  private double share(Finding finding, Predicate<Finding> alike) {
    String pattern = model.patternOf(finding.call().file());
    long count =
        passing.stream()
            .filter(all ->
                all.stream()
                    .anyMatch(
                        f -> alike.test(f) && model.patternOf(f.call().file()).equals(pattern)))
            .count();
    return (double) count / Math.max(1, passing.size());
  }
}
