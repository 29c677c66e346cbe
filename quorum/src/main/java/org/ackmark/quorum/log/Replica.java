package org.ackmark.quorum.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.ackmark.quorum.log.LogReply.Failed;
import org.ackmark.quorum.log.LogReply.Fetched;
import org.ackmark.quorum.log.LogReply.Promise;
import org.ackmark.quorum.log.LogReply.Refused;
import org.ackmark.quorum.log.LogReply.Stands;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FailStopDisk;
import org.ackmark.wal.store.LogOpener;

/**
 * One replica of a replicated log, consisting of a local write-ahead log and a persistent record of
 * leader terms. The local log can be of any variant. The replica accepts requests only from the
 * leader with the highest known term. The leader's local copy is also a replica.
 *
 * <p>Thread-safe; requests are handled one after another. Term changes and truncations block on
 * disk I/O. Appends do not block; the replica replies when the records reach the requested
 * durability level. After an I/O error, the replica and its log stay in a failed state. An invalid
 * request gets an error reply and has no other effect.
 */
public final class Replica implements Service, Closeable {
  /**
   * The maximum number of bytes in one reply, whatever was requested; a single larger record is
   * sent whole.
   */
  private static final int MAX_FETCHED_BYTES = 8 << 20;

  /** No valid term is this far above the promised one; accepting it could use up the terms. */
  private static final long MAX_STARTS_MISSED = 1L << 32;

  private final TermedLog copy;
  private final Installer installer;
  private final Cleaner cleaner;
  private final Rules rules;

  private Term agreed = Term.NONE; // the log is a prefix of its leader's; guarded by this
  private volatile String failure = ""; // written under this

  /**
   * Serialises the leader's appends with promises, and thus with all changes by a later leader. It
   * is separate from this object's monitor, which a truncation holds while waiting for a visitor
   * that may append.
   */
  private final Object appending = new Object();

  private Replica(TermedLog copy, Installer installer, Workers workers, Rules rules) {
    this.copy = copy;
    this.installer = installer;
    this.cleaner = new Cleaner(copy.log(), workers.background(), this::fail);
    this.rules = rules;
  }

  /**
   * Opens the replica in {@code disk}, or creates a new one. Completes the installation of a
   * snapshot if a crash interrupted it. Blocks on disk I/O. A directory without a log gives a new,
   * empty replica. <b>A replica that has lost its disk must not rejoin under its old identity</b>:
   * it would report to leaders that it holds nothing, although it has acknowledged records.
   *
   * @param opener opens the log in the same directory
   * @param snapshots whether the directory holds a store's snapshots, which replace the records
   *     below the low-water mark. Otherwise these records are deleted when the leader no longer
   *     needs them
   * @throws CorruptLogException when files in the directory are damaged or missing
   * @throws org.ackmark.wal.io.LogLockedException when the directory is in use by another log
   */
  public static Replica open(Disk disk, LogOpener opener, boolean snapshots, Workers workers)
      throws IOException {
    return open(disk, opener, snapshots, workers, Rules.CORRECT);
  }

  static Replica open(Disk disk, LogOpener opener, boolean snapshots, Workers workers, Rules rules)
      throws IOException {
    Disk shared = new FailStopDisk(disk);
    Wal log = opener.open(shared, 0); // from here on this replica holds the directory's lock
    try {
      Installer installer = new Installer(shared, log, snapshots);
      return new Replica(TermedLog.open(shared, log, installer), installer, workers, rules);
    } catch (IOException | RuntimeException | Error e) {
      try (log) {
        throw e;
      }
    }
  }

  /** For the leader on this node only, to read records and to wait for them. */
  Wal log() {
    return copy.log();
  }

  Term promised() {
    return copy.promised();
  }

  /** For the leader on this node only, to read. */
  TermedLog copy() {
    return copy;
  }

  /** Returns a part of a snapshot; with {@code offset} 0, the beginning of the newest one. */
  LogRequest.Part snapshotPart(long lsn, long offset, int maxBytes) throws IOException {
    return installer.part(offset == 0 ? installer.newestLsn() : lsn, offset, maxBytes);
  }

  /** Whether that replica still needs a snapshot in place of records that this one has deleted. */
  boolean owesSnapshot(ReplicaStatus other) {
    return installer.replacedLsn() != Installer.NOTHING_TO_REPLACE
        && other.snapshotLsn() < log().firstLsn() - 1;
  }

  /** Throws {@link DeposedException} when this replica has promised a higher term. */
  long append(Term term, ByteBuffer record) throws IOException {
    synchronized (appending) {
      if (!promised().equals(term)) {
        throw new DeposedException(term, promised());
      }
      if (!failure.isEmpty()) {
        throw new WalFailedException("the leader's own replica has failed: " + failure, null);
      }
      return log().append(record);
    }
  }

  private void promise(Term term) throws IOException {
    synchronized (appending) {
      copy.promise(term);
    }
  }

  /**
   * Promises a new term to a leader on this node. The term is above all that the leader and this
   * replica know of. Each caller gets a different term, even if several start at once.
   *
   * @return a {@link Promise} of that term, or the reason why there is none
   */
  synchronized LogReply promiseAbove(Term highest, NodeId leader) {
    Term promised = promised();
    Term term = rules.next(highest.isAbove(promised) ? highest : promised, leader);
    return answer(new LogRequest.Prepare(term), reply -> {}, log()::await);
  }

  /** How a reply about records waits until the log has them at a level. */
  @FunctionalInterface
  interface Waiting {
    void until(long lsn, Level level, AckListener.Brief reached) throws IOException;
  }

  /**
   * Returns a group-commit view of this replica, for a network that calls {@link Service#caughtUp},
   * as all networks except the simulated one do. The network thread then writes and syncs once for
   * all requests that arrived together, and replies. On a network that does not call it, requests
   * that wait for the log get no reply.
   */
  public Service inBursts() {
    return new BurstReplica(this);
  }

  /** {@inheritDoc} Records and snapshot parts are copied before {@code handle} returns. */
  @Override
  public boolean borrows(Codec codec) {
    return codec instanceof LogCodec;
  }

  @Override
  public void handle(NodeId from, Message request, Replier replier) {
    handle(request, replier, log()::await);
  }

  void handle(Message request, Replier replier, Waiting waiting) {
    if (!(request instanceof LogRequest asked)) {
      throw new IllegalArgumentException("request=" + request.getClass().getSimpleName());
    }
    LogReply reply = answer(asked, replier, waiting);
    if (reply != null) {
      replier.reply(reply);
    }
  }

  /** Returns the reply; null when it is sent later. */
  private synchronized LogReply answer(LogRequest request, Replier replier, Waiting waiting) {
    if (!failure.isEmpty()) {
      return new Failed(failure);
    }
    if (rules.refuses(request.term(), promised())) {
      return new Refused(promised());
    }
    if (request.term().count() - promised().count() > MAX_STARTS_MISSED) {
      return new Failed(
          "term=%s is impossibly high: the highest term that this replica has accepted is %s"
              .formatted(request.term(), promised()));
    }
    try {
      return switch (request) {
        case LogRequest.Prepare prepare -> prepare(prepare);
        case LogRequest.Fetch fetch -> fetch(fetch);
        case LogRequest.FetchSnapshot fetch -> installer.read(fetch, bounded(fetch.maxBytes()));
        case LogRequest.Adopt adopt -> adopt(adopt, replier);
        case LogRequest.Append append -> append(append, replier, waiting);
        case LogRequest.Install install -> install(install);
      };
    } catch (IllegalArgumentException e) { // for example a level that this log can't reach
      return new Failed("the request is not valid for this replica: " + e.getMessage());
    } catch (IOException | RuntimeException | Error e) {
      return fail(e);
    }
  }

  private synchronized LogReply fail(Throwable e) {
    failure = e instanceof WalFailedException ? e.getMessage() : e.toString();
    return new Failed(failure);
  }

  private Stands stands() {
    return new Stands(copy.standing(installer.snapshotLsn()));
  }

  private LogReply prepare(LogRequest.Prepare request) throws IOException {
    promise(request.term());
    copy.write(); // the leader may fetch the records that the promise reports
    return new Promise(request.term(), stands().standing(), copy.history());
  }

  private static int bounded(int askedBytes) {
    return Math.clamp(askedBytes, 1, MAX_FETCHED_BYTES);
  }

  private LogReply fetch(LogRequest.Fetch request) throws IOException {
    boolean holds =
        request.afterLsn() >= log().firstLsn() - 1 && request.afterLsn() <= copy.lastLsn();
    if (!promised().equals(request.term()) || !holds) {
      return new Failed("the replica has no records after lsn=" + request.afterLsn());
    }
    return new Fetched(copy.read(request.afterLsn(), copy.lastLsn(), bounded(request.maxBytes())));
  }

  private LogReply adopt(LogRequest.Adopt request, Replier replier) throws IOException {
    promise(request.term());
    if (copy.adopted().equals(request.term())) {
      return stands();
    }
    History leaders = request.history();
    OptionalLong kept = rules.keeps(copy.history(), leaders);
    if (kept.isEmpty()) { // the logs agree only below the known terms
      ReplicaStatus standing = stands().standing();
      return new Stands(standing.sharingUpTo(leaders.knownFromLsn() - 1));
    }
    if (kept.getAsLong() < log().firstLsn() - 1) {
      return new Failed(
          "the replica's log diverges from the leader's after lsn=%s, below its low-water mark=%s"
              .formatted(kept.getAsLong(), log().firstLsn()));
    }
    copy.takeOver(kept.getAsLong(), leaders);
    agreed = request.term();
    return copy.lastLsn() < leaders.lastLsn() ? stands() : adoptWhenSafe(request, replier);
  }

  private LogReply adoptWhenSafe(LogRequest.Adopt request, Replier replier) throws IOException {
    long lsn = request.history().lastLsn();
    if (lsn < 1 || lsn <= log().durableLsn()) {
      copy.adopt(request.term(), request.history());
      return stands();
    }
    log().await(lsn, copy.safest(), (_, e) -> replier.reply(adoptNow(request, e)));
    return null;
  }

  private synchronized LogReply adoptNow(LogRequest.Adopt request, IOException notSafe) {
    if (rules.refuses(request.term(), promised())) {
      return new Refused(promised());
    }
    if (!failure.isEmpty() || notSafe != null) {
      return new Failed(failure.isEmpty() ? notSafe.toString() : failure);
    }
    try {
      copy.adopt(request.term(), request.history());
      return stands();
    } catch (IOException | RuntimeException | Error e) {
      return fail(e);
    }
  }

  private LogReply append(LogRequest.Append request, Replier replier, Waiting waiting)
      throws IOException {
    Records records = request.records();
    if (!follows(request.term()) || records.firstLsn() > copy.lastLsn() + 1) {
      return stands();
    }
    copy.append(records);
    forgetBelow(request.lowWaterLsn());
    Stands now = stands();
    if (records.lastLsn() < 1 || records.lastLsn() <= now.standing().lsnAt(request.level())) {
      return now;
    }
    waiting.until(
        records.lastLsn(),
        request.level(),
        (_, e) -> replier.reply(acknowledgement(request.term(), e)));
    return null;
  }

  /** Whether the log is a prefix of that leader's log. */
  private boolean follows(Term term) {
    return copy.adopted().equals(term) || agreed.equals(term);
  }

  /** Checks the term again: after another promise, other records may have these LSNs. */
  private LogReply acknowledgement(Term term, IOException notReached) {
    if (notReached instanceof WalFailedException) {
      return fail(notReached); // permanently: otherwise the next reply would report no failure
    }
    if (notReached != null) {
      return new Failed(notReached.toString());
    }
    Stands reached = stands();
    return rules.refuses(term, promised()) ? new Refused(promised()) : reached;
  }

  /** Deletes records that neither the leader nor this replica needs any more. */
  private void forgetBelow(long leadersLsn) {
    long replacedLsn = Math.min(leadersLsn, installer.replacedLsn() + 1);
    cleaner.forgetBelow(rules.lowWaterLsn(replacedLsn, log().durableLsn()));
  }

  private LogReply install(LogRequest.Install request) throws IOException {
    LogRequest.Part part = request.part();
    if (!promised().equals(request.term()) || part.lsn() < log().firstLsn() - 1) {
      return stands(); // the part came too early or too late
    }
    if (!installer.take(part) || !part.last()) {
      return installer.wants(part.lsn());
    }
    String trouble = installer.seal(part.lsn());
    if (!trouble.isEmpty()) {
      return new Failed(trouble); // not a failure of this replica: the next copy may be complete
    }
    if (follows(request.term()) && copy.lastLsn() >= part.lsn()) {
      installer.publish(part.lsn());
    } else {
      copy.skipTo(part.lsn(), request.term(), request.history(), installer);
      agreed = request.term();
    }
    return stands();
  }

  /** Closes the log, which syncs it. Later requests get a failure as their reply. */
  @Override
  public void close() throws IOException {
    synchronized (this) {
      failure = failure.isEmpty() ? "the replica is closed" : failure;
    }
    log().close();
  }
}
