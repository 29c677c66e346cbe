package org.ackmark.bench.crash.power;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.crash.killed.VictimListener;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.Loss;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;

/**
 * The records that a log acknowledged while its device was recorded, in one process or several
 * successive ones. Thread-safe.
 */
final class AcknowledgementTimes implements VictimListener {
  /** Threads on any machine may wake this late. */
  private static final long USUAL_NS = 1_000_000;

  private record Life(long fromNs, long foundLsn, AcknowledgedRecords witness) {}

  private final boolean keepsShown;
  private final List<Life> lives = new ArrayList<>(); // guarded by this, as is all below
  private RecordScript script;
  private String failure;
  private long lateNs;

  /**
   * Creates the state before the first process.
   *
   * @param script the records in the log, if any
   * @param heldLsn last record in the log; it is durable, so no recovery may lose it
   * @param keepsShown whether the log promises to keep what a recovery has shown to its callers, as
   *     Ackmark's do; otherwise only acknowledgements count
   */
  AcknowledgementTimes(RecordScript script, long heldLsn, boolean keepsShown) {
    this.keepsShown = keepsShown;
    this.script = script;
    add(heldLsn);
  }

  private synchronized void add(long foundLsn) {
    lives.add(new Life(System.nanoTime(), foundLsn, new AcknowledgedRecords(script, foundLsn)));
  }

  @Override
  public synchronized void found(RecoveryFinding found) {
    if (!found.sound()) {
      failure = found.detail();
      return;
    }
    script = script.resumedAfter(found.lsn());
    add(found.lsn());
  }

  @Override
  public synchronized void acknowledged(long lsn, long ackedNs) {
    lives.getLast().witness().acknowledged(lsn, ackedNs);
  }

  @Override
  public synchronized void failed(String why) {
    failure = why;
  }

  /** Sets how late callers may have learned of an acknowledgement on a busy machine. */
  synchronized void learntLate(long ns) {
    lateNs = ns < USUAL_NS ? 0 : ns;
  }

  synchronized int count() {
    return lives.size() - 1;
  }

  synchronized long acknowledgedInLast() {
    return lives.getLast().witness().ackedLsn() - lives.getLast().foundLsn();
  }

  /** Returns why a process failed without being killed. */
  synchronized Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  /** Returns all written records, including those after recoveries. */
  synchronized RecordScript script() {
    return script;
  }

  /** Returns the last record that had been acknowledged at that time; 0 for none. */
  synchronized long ackedLsn(long atNs) {
    return at(atNs).witness().ackedLsn(atNs);
  }

  /**
   * Returns the last record that no crash at that time may take, because a recovery had shown it.
   */
  synchronized long servedLsn(long atNs) {
    return (keepsShown ? at(atNs) : lives.getFirst()).foundLsn();
  }

  /**
   * Returns the acknowledged records that are missing if a log ends at {@code foundLsn}. Subtracts
   * the delay with which callers learn of acknowledgements on a busy machine, because it is not the
   * log's fault.
   */
  synchronized Loss loss(long foundLsn, long atNs) {
    AcknowledgedRecords witness = at(atNs).witness();
    Loss loss = witness.loss(foundLsn, witness.ackedLsn(atNs), atNs);
    long windowNs = Math.max(0, loss.windowNs() - lateNs);
    return new Loss(loss.records(), loss.bytes(), windowNs, loss.ageNs());
  }

  private Life at(long atNs) {
    return lives.reversed().stream()
        .filter(life -> life.fromNs() - atNs <= 0)
        .filter(life -> keepsShown || life.witness().ackedLsn(atNs) > life.foundLsn())
        .findFirst()
        .orElse(lives.getFirst());
  }
}
