package org.ackmark.bench.crash.killed;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateVerdict;

/**
 * Records when a log acknowledged each record during one crash test run ({@link VictimRunner}). The
 * writing process may be restarted during the run, and each process lifetime is called an
 * incarnation. Thread-safe.
 */
public final class AcknowledgementTimes implements VictimListener {
  /** Threads wake up this late even on an idle machine. */
  private static final long USUAL_NS = 1_000_000;

  private record Incarnation(long fromNs, long foundLsn, AcknowledgedRecords acks) {}

  private final boolean keepsShown;
  private final List<Incarnation> incarnations =
      new ArrayList<>(); // guarded by this, as is all below
  private RecordScript script;
  private String failure;
  private long lateNs;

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
      return;
    }
    script = script.resumedAfter(found.lsn());
    add(found.lsn());
  }

  @Override
  public synchronized void acknowledged(long lsn, long ackedNs) {
    incarnations.getLast().acks().acknowledged(lsn, ackedNs);
  }

  @Override
  public synchronized void failed(String why) {
    failure = why;
  }

  /** Sets how late callers may have received an acknowledgement on a busy machine. */
  public synchronized void setWakeUpDelay(long ns) {
    lateNs = ns < USUAL_NS ? 0 : ns;
  }

  synchronized int count() {
    return incarnations.size() - 1;
  }

  public synchronized long acknowledgedInLast() {
    return incarnations.getLast().acks().ackedLsn() - incarnations.getLast().foundLsn();
  }

  /** Returns why a process failed without being killed. */
  synchronized Optional<String> failure() {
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
   * Compares a recovery with the acknowledgements before a crash at {@code atNs}. The loss window
   * excludes the delay with which callers receive acknowledgements on a busy machine.
   */
  public synchronized StateVerdict verdict(RecoveryFinding found, long atNs) {
    AcknowledgedRecords acks = at(atNs).acks();
    return acks.verdict(found, acks.ackedLsn(atNs), atNs).withoutDelay(lateNs);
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
