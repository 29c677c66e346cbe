package org.ackmark.bench.crash.killed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.Delays;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateVerdict;

/**
 * Records when a log acknowledged each record during one crash test run ({@link VictimRunner}). The
 * writing process may be restarted during the run, and each process lifetime is called an
 * incarnation. Thread-safe.
 */
public final class AcknowledgementTimes implements VictimListener {
  private record Incarnation(long fromNs, long foundLsn, AcknowledgedRecords acks) {}

  private static final long LIVELY_NS = 100_000_000;

  private final boolean keepsShown;
  private final List<Incarnation> incarnations =
      new ArrayList<>(); // guarded by this, as is all below
  private RecordScript script;
  private final List<Commit> commits = new ArrayList<>();
  private String failure;
  private boolean neverStarted;
  private Delays delays = Delays.NONE;
  private final Map<Long, Long> commitNs = new HashMap<>(); // by the time of the acknowledgement

  /**
   * Creates the state before the first process.
   *
   * @param script the records in the log, if any
   * @param heldLsn last record in the log; it is durable, so no recovery may lose it
   * @param keepsShown whether the log guarantees to keep the records that a recovery has returned,
   *     as Ackmark's do; otherwise only acknowledgements count
   */
  public AcknowledgementTimes(RecordScript script, long heldLsn, boolean keepsShown) {
    this.keepsShown = keepsShown;
    this.script = script;
    add(heldLsn);
  }

  private synchronized void add(long foundLsn) {
    incarnations.add(
        new Incarnation(System.nanoTime(), foundLsn, new AcknowledgedRecords(script, foundLsn)));
  }

  @Override
  public synchronized void found(RecoveryFinding found) {
    if (!found.valid()) {
      failure = found.detail();
      neverStarted =
          found.fault() == RecoveryFinding.ContentFault.REFUSED && script.resumptions().isEmpty();
      return;
    }
    script = script.resumedAfter(found);
    add(found.lsn());
  }

  @Override
  public synchronized void acknowledged(Commit commit) {
    incarnations.getLast().acks().acknowledged(commit.lsn(), commit.ackedNs());
    commitNs.merge(commit.ackedNs(), commit.ackedNs() - commit.begunNs(), Math::max);
    commits.add(commit);
  }

  /** Returns the acknowledgements of all processes, in the order of their reports. */
  public synchronized List<Commit> commits() {
    return List.copyOf(commits);
  }

  @Override
  public synchronized void failed(String why) {
    failure = why;
    neverStarted = script.resumptions().size() == 1 && acknowledgedInLast() == 0;
  }

  public synchronized void setDelays(Delays delays) {
    this.delays = delays;
  }

  synchronized int count() {
    return incarnations.size() - 1;
  }

  public synchronized long acknowledgedInLast() {
    return incarnations.getLast().acks().ackedLsn() - incarnations.getLast().foundLsn();
  }

  /** Returns whether the log failed in a new directory before it had acknowledged anything. */
  synchronized boolean neverStarted() {
    return neverStarted;
  }

  /** Returns whether the last process has just acknowledged a record, so that it does not hang. */
  public synchronized boolean isLively() {
    return acknowledgedInLast() > 0 && System.nanoTime() - commits.getLast().ackedNs() < LIVELY_NS;
  }

  /** Returns why a process failed without being killed. */
  public synchronized Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  /** Returns all written records, including those after recoveries. */
  public synchronized RecordScript script() {
    return script;
  }

  /** Returns the last record that had been acknowledged at that time; 0 for none. */
  public synchronized long ackedLsn(long atNs) {
    return at(atNs).acks().ackedLsn(atNs);
  }

  /**
   * Returns the last record that a recovery had returned by that time, so that no crash may lose
   * it.
   */
  public synchronized long servedLsn(long atNs) {
    return (keepsShown ? at(atNs) : incarnations.getFirst()).foundLsn();
  }

  /**
   * Compares a recovery with the acknowledgements before a crash at {@code atNs}. The writer times
   * them itself, so a pause of this process hides none. But the writer alone may be delayed: the
   * log may have acknowledged the newest lost record at any time during its commit.
   */
  public synchronized StateVerdict verdict(RecoveryFinding found, long atNs) {
    AcknowledgedRecords acks = at(atNs).acks();
    StateVerdict verdict = acks.verdict(found, acks.ackedLsn(atNs), atNs);
    StateVerdict.LostRecords loss = verdict.loss();
    long newestNs = atNs - loss.ageNs() + loss.windowNs();
    long addedNs = Math.max(delays.overlapNs(loss, atNs), commitNs.getOrDefault(newestNs, 0L));
    return verdict.with(new StateVerdict.Uncertainty(addedNs, 0));
  }

  private Incarnation at(long atNs) {
    return incarnations.reversed().stream()
        .filter(incarnation -> incarnation.fromNs() - atNs <= 0)
        .filter(
            incarnation -> keepsShown || incarnation.acks().ackedLsn(atNs) > incarnation.foundLsn())
        .findFirst()
        .orElse(incarnations.getFirst());
  }
}
