package org.ackmark.quorum.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.ackmark.wal.Level;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * A replica's log together with its persistent leader terms. Updates to the log and to the term
 * file are ordered so that a crash at any point is recoverable. Changes are guarded by the
 * replica's monitor; any thread may read.
 */
final class TermedLog {
  private final Wal log;
  private final RecordSyncs syncs;
  private final TermFile file;
  private final Rules rules;
  private final AtomicReference<Membership> membership; // may be ahead of the file
  private volatile TermState state; // written under the monitor of file, like the next two
  private volatile Membership stored;
  private boolean closed;

  private TermedLog(
      Wal log, TermFile file, Membership membership, Executor background, Rules rules) {
    this.log = log;
    this.rules = rules;
    this.file = file;
    this.membership = new AtomicReference<>(membership);
    this.syncs =
        new RecordSyncs(log, () -> membership().committedLsn(), background, System::nanoTime);
  }

  /** Counts the opening, and completes an installation that a crash interrupted. */
  static TermedLog open(
      Disk disk,
      Wal log,
      TermFile.Content content,
      Installer installer,
      Executor background,
      Rules rules)
      throws IOException {
    TermedLog opened =
        new TermedLog(log, new TermFile(disk), content.membership(), background, rules);
    opened.store(content.terms().opened());
    if (opened.state.installingLsn() != 0) {
      installer.resume(opened.state.installingLsn());
      opened.store(opened.state.installing(0));
    }
    return opened;
  }

  private void store(TermState next) throws IOException {
    synchronized (file) {
      if (closed) {
        throw new WalClosedException("the replica is closed");
      }
      Membership present = membership.get();
      try {
        file.store(next, present);
      } catch (NoSpaceException e) {
        if (!log.releaseSpares()) {
          throw e;
        }
        file.store(next, present); // a new file, so no failed sync is repeated
      }
      state = next;
      stored = present;
    }
  }

  Membership membership() {
    return membership.get();
  }

  /** Changes the membership in memory; the next write of the term file includes it. */
  void learn(UnaryOperator<Membership> change) {
    membership.updateAndGet(change);
  }

  /** Notes that the leader of a term which this log follows has committed up to the LSN. */
  void committedUpTo(Term term, long lsn) {
    learn(known -> known.committedUpTo(new Position(term, lsn)));
  }

  boolean isMembershipStored() {
    return membership.get().equals(stored);
  }

  /** Makes the membership durable. Needs no other lock, so appends go on meanwhile. */
  void storeMembership() throws IOException {
    synchronized (file) {
      store(state);
    }
  }

  /** Refuses later writes of the term file, because another replica may own the directory then. */
  void close(boolean storing) throws IOException {
    synchronized (file) {
      try {
        if (storing && !closed && !isMembershipStored()) {
          store(state);
        }
      } finally {
        closed = true;
      }
    }
  }

  Wal log() {
    return log;
  }

  RecordSyncs syncs() {
    return syncs;
  }

  Term promised() {
    return state.promised();
  }

  Term adopted() {
    return state.adopted();
  }

  long lastLsn() {
    return log.appendedLsn();
  }

  /** The log's history, as far as its terms are known. */
  History history() {
    return new History(remembered(state.runs()), log.appendedLsn());
  }

  private List<TermRun> remembered(List<TermRun> runs) {
    return History.remembered(runs, log.firstLsn(), rules.rememberedTerms());
  }

  ReplicaStatus standing(long snapshotLsn) {
    long durableLsn = log.durableLsn(); // read first: the others are never lower
    long writtenLsn = log.writtenLsn();
    long appendedLsn = log.appendedLsn();
    TermState now = state; // read last: if the term is unchanged, the log was of that term
    return new ReplicaStatus(
        now.promised(),
        now.adopted(),
        now.openings(),
        log.firstLsn(),
        appendedLsn,
        writtenLsn,
        durableLsn,
        snapshotLsn);
  }

  /** Refuses lower terms from now on; durable when this method returns. */
  void promise(Term term) throws IOException {
    if (!state.promised().equals(term)) {
      store(state.withPromised(term));
    }
  }

  /** Keeps what agrees with the leader's history; from then on the log is a prefix of it. */
  void takeOver(long keptLsn, History leaders) throws IOException {
    if (keptLsn < log.appendedLsn()) {
      log.truncateAfter(keptLsn);
      syncs.truncated();
    }
    List<TermRun> runs = History.merged(state.runs(), leaders.runs());
    if (!runs.equals(state.runs())) {
      store(state.withRuns(runs)); // before any record of those runs is appended
    }
  }

  /** Adopts a term; the log must hold the leader's whole history, synced. */
  void adopt(Term term, History leaders) throws IOException {
    if (!state.adopted().equals(term)) {
      List<TermRun> runs = History.merged(state.runs(), leaders.continuedIn(term));
      store(state.withAdopted(term, remembered(runs)));
    }
  }

  /** Replaces every record with a snapshot that is complete and sealed. */
  void skipTo(long lsn, Term term, History leaders, Installer installer) throws IOException {
    // Nothing of an older term is missing; or damage took it after the adoption, whose run must
    // stay.
    boolean whole = lsn >= leaders.lastLsn() || state.adopted().equals(term);
    TermState skipping =
        whole ? state.withAdopted(term, leaders.continuedIn(term)) : state.withRuns(leaders.runs());
    store(skipping.installing(lsn)); // from now on, every opening completes the installation
    installer.complete(lsn);
    syncs.truncated();
    store(skipping);
  }

  /** Appends the records that the log does not have; the first of them must follow its last one. */
  void append(Records records) throws IOException {
    for (long lsn = log.appendedLsn() + 1; lsn <= records.lastLsn(); lsn++) {
      ByteBuffer payload = records.payloads().get((int) (lsn - records.firstLsn()));
      log.append(payload.duplicate()); // replicas in one process share the buffer
    }
  }

  /** Writes every record, so that it can be read. */
  void write() throws IOException {
    if (log.writtenLsn() < log.appendedLsn() && log.level() != Level.RECEIVED) {
      Uninterrupted.run(() -> log.await(log.appendedLsn(), Level.WRITTEN));
    }
  }

  /** Syncs every record, if the log can. */
  void sync() throws IOException {
    long lsn = log.appendedLsn();
    if (log.durableLsn() < lsn && safest() == Level.SYNCED) {
      Uninterrupted.run(() -> log.await(lsn, Level.SYNCED));
    }
  }

  /** Reads as many written records above {@code afterLsn} as fit, but at least one. */
  Records read(long afterLsn, long toLsn, long maxBytes) throws IOException {
    Collected collected = new Collected(maxBytes);
    long readLsn = afterLsn;
    while (readLsn < toLsn && !collected.isFull()) {
      long stepLsn = Math.min(toLsn, readLsn + collected.expectedToFit());
      readLsn = log.replay(readLsn + 1, stepLsn, collected);
      if (readLsn < stepLsn) {
        break; // no more is written
      }
    }
    return new Records(afterLsn + 1, List.copyOf(collected.payloads));
  }

  /** Copies records until one does not fit. */
  private static final class Collected implements RecordVisitor {
    /** Limits what is read in vain when records get much larger. */
    private static final int MAX_STEP_RECORDS = 256;

    private final List<ByteBuffer> payloads = new ArrayList<>();
    private final long maxBytes;
    private long bytes; // also of those that did not fit

    Collected(long maxBytes) {
      this.maxBytes = maxBytes;
    }

    boolean isFull() {
      return bytes >= maxBytes && !payloads.isEmpty();
    }

    /** How many records to read next, estimated from the record sizes so far. */
    int expectedToFit() {
      long fitting = bytes == 0 ? 1 : (maxBytes - bytes) * payloads.size() / bytes;
      return Math.clamp(fitting, 1, MAX_STEP_RECORDS);
    }

    @Override
    public void visit(long lsn, ByteBuffer record) {
      bytes += Records.weightOf(record);
      if (bytes <= maxBytes || payloads.isEmpty()) {
        byte[] payload = new byte[record.remaining()];
        record.get(payload);
        payloads.add(ByteBuffer.wrap(payload));
      }
    }
  }

  Level safest() {
    return log.level() == Level.RECEIVED ? Level.RECEIVED : Level.SYNCED;
  }
}
