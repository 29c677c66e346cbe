package org.ackmark.quorum.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.ackmark.quorum.log.LogReply.Description;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.quorum.net.Service.Replier;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.commit.Closing;
import org.ackmark.wal.directory.BoundedMark;
import org.ackmark.wal.directory.FailStopDisk;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.store.Backup;
import org.ackmark.wal.store.LogOpener;

/**
 * One replica of a replicated log, consisting of a local write-ahead log and a persistent record of
 * leader terms. The local log can be of any variant. The replica accepts requests only from the
 * leader with the highest known term. The leader's local copy is also a replica.
 *
 * <p>The first leader that reaches a replica gives it its identity: its log, its node, the members,
 * W and the snapshot setting. From then on it serves only leaders that agree on all of these.
 *
 * <p>Thread-safe; requests are handled one after another. Term changes and truncations block on
 * disk I/O. Appends do not block; the replica replies when the records reach the requested
 * durability level. Snapshots are written on the workers' background thread; if that fails, records
 * go on. After any other I/O error, the replica and its log stay in a failed state. An invalid
 * request gets an error reply and has no other effect.
 */
public final class Replica implements Service, Closeable {
  private final TermedLog copy;
  private final Installer installer;
  private final Acceptor acceptor;
  private final Disk disk;
  private final Rules rules;
  private final long firstSession;
  private final Closing closing = Closing.of(this::stopServing);

  private Replica(Disk disk, TermedLog copy, Installer installer, Workers workers, Rules rules) {
    this.disk = disk;
    this.copy = copy;
    this.installer = installer;
    this.acceptor = new Acceptor(copy, installer, workers.background(), this::describe, rules);
    this.rules = rules;
    this.firstSession = rules.randomId();
  }

  /**
   * Opens the replica in {@code disk}, or creates a new one. Completes the installation of a
   * snapshot if a crash interrupted it. Reads the whole snapshot; if that is damaged or missing,
   * {@link #state} says so until a leader has sent another. Blocks on disk I/O. A directory without
   * a log gives a new, empty replica, which a log accepts only for a member that has never joined;
   * see {@link #prepareReplacement}.
   *
   * @param opener opens the log in the same directory
   * @param snapshots whether the directory holds a store's snapshots, which replace the records
   *     below the low-water mark. Otherwise these records are deleted when the leader no longer
   *     needs them. Must be the same on all replicas, and at every opening
   * @throws IllegalArgumentException when the directory was written with the other {@code
   *     snapshots}
   * @throws CorruptLogException when the log or the term file is damaged or missing
   * @throws org.ackmark.wal.store.CorruptSnapshotException when the copy of an interrupted
   *     installation is damaged or missing; the records stay
   * @throws org.ackmark.wal.io.LogLockedException when the directory is in use by another log
   */
  public static Replica open(Disk disk, LogOpener opener, boolean snapshots, Workers workers)
      throws IOException {
    return open(disk, opener, snapshots, workers, Rules.CORRECT);
  }

  static Replica open(Disk disk, LogOpener opener, boolean snapshots, Workers workers, Rules rules)
      throws IOException {
    Disk shared = new FailStopDisk(disk);
    SnapshotCopies copies = SnapshotCopies.in(shared);
    IncomingSnapshot incoming = new IncomingSnapshot(copies);
    Disk preferred = snapshots ? incoming.givingWay(shared) : shared;
    boolean hadSegment = ReplicaFiles.holdsSegment(shared);
    Wal log = ReplicaDirectory.asReplica(() -> opener.open(preferred, 0)); // takes the lock
    try {
      TermFile.Content stored = ReplicaFiles.load(shared, log, hadSegment, snapshots, rules);
      Optional<StoredSnapshot> snapshot =
          snapshots
              ? Optional.of(
                  new StoredSnapshot(
                      shared,
                      log,
                      workers.background(),
                      rules.snapshotRest(workers),
                      System::nanoTime))
              : Optional.empty();
      Installer installer = new Installer(log, copies, snapshot, incoming, rules);
      TermedLog copy =
          TermedLog.open(preferred, log, stored, installer, workers.background(), rules);
      if (snapshots && log.level() != Level.RECEIVED) { // an in-memory log has taken no lock
        incoming.discard(); // what a crash has left of a copy only takes space
      }
      if (log.level() != Level.RECEIVED && (!snapshots || log.appendedLsn() == 0)) {
        BoundedMark.set(shared, snapshots); // for the day on which a store opens this follower
      }
      return new Replica(shared, copy, installer, workers, rules);
    } catch (IOException | RuntimeException | Error e) {
      try (log) {
        throw e;
      }
    }
  }

  /**
   * Prepares an empty directory to take the place of one that is lost. Call this once, and then
   * open the directory as a follower. The leader fills it, and it counts when it has caught up and
   * enough other replicas know of it. Durable on return; blocks on disk I/O.
   *
   * @param lost the member whose directory is lost
   * @throws IllegalArgumentException when the directory holds data
   * @throws org.ackmark.wal.io.LogLockedException when the directory is in use
   */
  public static void prepareReplacement(Disk disk, NodeId lost) throws IOException {
    ReplicaFiles.prepareReplacement(disk, lost, Rules.CORRECT);
  }

  /**
   * Makes a member's directory for a new replicated log from a backup, with the same LSNs. Restore
   * the same backup for every member, and then start them as usual. The first start gives the log a
   * new identity, so that directories of the old log and the new one refuse each other. Durable on
   * return; blocks on disk I/O. Throws as {@link Backup#restore(Disk, Disk)} does.
   *
   * @param backup a directory of {@link Backup#update}, or that of a closed log, store or replica
   * @param target an empty directory
   */
  public static void restore(Disk backup, Disk target) throws IOException {
    Backup.restore(backup, target, restored -> ReplicaFiles.markRestored(target, restored));
  }

  /**
   * This replica's LSNs, and why it serves no requests or lacks a snapshot, if so. Does not block.
   */
  public ReplicaState state() {
    String problem = acceptor.failure();
    if (problem.isEmpty()) {
      problem = installer.trouble();
    }
    return ReplicaState.of(acceptor.standing(), Optional.of(Duration.ZERO), problem);
  }

  /** Within a session no LSN goes back, so the loss of the snapshot begins another. */
  private long session() {
    return firstSession + snapshot().map(StoredSnapshot::losses).orElse(0);
  }

  /** Empty if the log keeps no snapshots. */
  Optional<StoredSnapshot> snapshot() {
    return installer.stored();
  }

  /** Does not block. */
  Description describe() {
    return new Description(
        session(), keepsSnapshots(), copy.membership(), acceptor.standing(), acceptor.failure());
  }

  /** For the leader on this node only, to read records and to wait for them. */
  Wal log() {
    return copy.log();
  }

  Term promised() {
    return copy.promised();
  }

  RecordSyncs syncs() {
    return copy.syncs();
  }

  /** For the leader on this node only, to read. */
  TermedLog copy() {
    return copy;
  }

  boolean keepsSnapshots() {
    return installer.keepsSnapshots();
  }

  /** Notes a snapshot that the store on this node has taken. Blocks on disk I/O. */
  void noteSnapshot() throws IOException {
    installer.noteSnapshot();
  }

  /** Whether a store relies on snapshots that this log does not copy. Blocks on disk I/O. */
  boolean hasUncopiedSnapshot() throws IOException {
    return !keepsSnapshots() && ReplicaFiles.holdsSnapshot(disk, log());
  }

  /** Syncs the log and the term file, unless this replica has failed. Shows that the disk works. */
  void sync() throws IOException {
    if (acceptor.failure().isEmpty()) {
      copy.sync();
      copy.storeMembership();
    }
  }

  /** Opens the newest snapshot. Blocks on disk I/O. */
  Installer.Source openSnapshot() throws IOException {
    return installer.openNewest();
  }

  /**
   * Whether that replica needs this one's snapshot, in place of records that either has deleted.
   */
  boolean owesSnapshot(ReplicaStatus other) {
    long lsn = installer.snapshotLsn();
    long deletedLsn = Math.max(log().firstLsn(), other.firstLsn()) - 1;
    return other.snapshotLsn() < Math.min(lsn, deletedLsn) && lsn + 1 >= other.firstLsn();
  }

  /**
   * Says if that replica has deleted a store's records, and has no snapshot of them; else empty.
   */
  String troubleWithSnapshotOf(ReplicaStatus other) {
    if (other.snapshotLsn() + 1 >= other.firstLsn()
        || snapshot().filter(StoredSnapshot::wasOfStore).isEmpty()) {
      return "";
    }
    return "its snapshot is damaged or missing, so it can't lead; "
        + (owesSnapshot(other) ? "it is getting the leader's" : "take a snapshot on the leader");
  }

  /**
   * Appends a record of the leader on this node; returns 0 if the log has no room now.
   *
   * @throws DeposedException when this replica has promised a higher term
   */
  long append(Term term, ByteBuffer record) throws IOException {
    return acceptor.appendOwn(term, record);
  }

  /**
   * Promises a new term to a leader on this node. The term is above all that the leader and this
   * replica know of. Each caller gets a different term, even if several start at once.
   *
   * @return a promise of that term, or the reason why there is none
   */
  LogReply promiseAbove(Term highest, NodeId leader) {
    installer.forgetTrouble(); // a leader's store takes its own snapshots
    return acceptor.promiseAbove(highest, leader);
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
   * that wait for the log get no reply. A log that {@linkplain Wal#syncsEachCommit syncs each
   * commit} still syncs each record, and one that {@linkplain Wal#delaysSyncs delays its syncs}
   * makes them on its own thread.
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
    handle(request, replier, copy.syncs()::await);
  }

  void handle(Message request, Replier replier, Waiting waiting) {
    if (!(request instanceof LogRequest asked)) {
      throw new IllegalArgumentException("request=" + request.getClass().getSimpleName());
    }
    LogReply reply =
        switch (asked) {
          case LogRequest.Addressed addressed -> {
            if (addressed.session() != session() && rules.guards(Guard.OTHER_SESSION)) {
              yield describe();
            } else if (acceptor.isTooBusyFor(addressed.request())) {
              yield null;
            }
            yield acceptor.answer(addressed.request(), addressed.committedLsn(), replier, waiting);
          }
          case LogRequest.Describe _ -> describe();
          default -> acceptor.answer(asked, 0, replier, waiting); // from the leader on this node
        };
    if (reply != null) {
      replier.reply(reply);
    }
  }

  /**
   * Closes the log, which syncs it. Later requests get a failure as their reply. Blocks on disk
   * I/O. A second call waits for the first, and throws if that has failed.
   */
  @Override
  public void close() throws IOException {
    try (Wal _ = log()) {
      closing.close();
    }
  }

  private void stopServing() throws IOException {
    boolean working = acceptor.close();
    installer.close();
    copy.close(working);
  }

  Disk disk() {
    return disk;
  }
}
