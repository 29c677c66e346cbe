package org.ackmark.quorum.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.ackmark.quorum.log.LogReply.Description;
import org.ackmark.quorum.log.LogReply.Failed;
import org.ackmark.quorum.log.LogReply.Stands;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Timer;
import org.ackmark.wal.Level;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.commit.BatchListener;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * The state of a replicated log's leader during one term. This object is created once the leader's
 * own replica is up to date and has durably recorded (adopted) the new term. The object passes
 * records to the local log and to the followers in parallel, and tracks each replica's progress.
 * Thread-safe. Only the methods that say so block on the local disk.
 */
final class Leadership {
  /**
   * Receives the events of a leadership; called without locks that the receiver could need.
   *
   * @param serving W replicas have adopted the term
   * @param moved a watermark has moved
   * @param progressed a follower has received something that it lacked
   * @param outranked a follower can count only in a higher term, because of a promise that it made
   *     to a start that came to nothing
   * @param over the leader's own log has failed, another leader has started, or an error has left
   *     this term's state half changed
   */
  record Events(
      Runnable serving,
      Runnable moved,
      Runnable progressed,
      Consumer<Leadership> outranked,
      Consumer<Throwable> over) {}

  /** A start that has not succeeded after so many retry intervals is taken to have failed. */
  private static final int OUTRANKED_TICKS = 5;

  final LogCluster cluster;
  final Replica own;
  final Term term;
  final long logId;
  final History history;
  private final Rules rules;
  private final Events events;
  final Tail tail;
  final TermWatermarks marks;
  final RosterKeeper keeper;
  final AwaitedLsns wanted = new AwaitedLsns();
  final CommitCounter commits;
  private final List<FollowerLink> links;
  private final Object appending = new Object();
  private final AtomicBoolean sending = new AtomicBoolean(); // the network thread is about to
  private final AtomicLong announcedVersion = new AtomicLong(1); // of the roster
  private final Cleaner cleaner;
  private volatile long wantedFirstLsn; // above the log's own while records are kept for a follower
  private volatile long firstLsn; // of its own log, while it held the highest promise
  private volatile String lostQuorum = ""; // why no write can ever be acknowledged
  private volatile boolean serving;
  private volatile boolean stopped;
  private volatile Timer.Pending nextTick = () -> {};

  Leadership(
      LogCluster cluster,
      Replica own,
      LogRequest.Enrol enrolment,
      History history,
      Rules rules,
      Events events) {
    this.cluster = cluster;
    this.own = own;
    this.term = enrolment.term();
    this.logId = enrolment.log().id();
    this.history = history;
    this.rules = rules;
    this.events = events;
    this.commits = new CommitCounter(own.log().delaysSyncs());
    this.tail = new Tail(history.lastLsn(), cluster.options().tailBytes());
    this.marks = new TermWatermarks(term, own, tail, cluster.quorum(), rules);
    this.keeper = new RosterKeeper(cluster, enrolment, rules);
    this.cleaner = new Cleaner(own.log(), cluster.workers().background(), this::over);
    this.links = cluster.others().stream().map(node -> new FollowerLink(this, node)).toList();
  }

  /** Begins with the descriptions of the followers that have promised the term. */
  void begin(Map<NodeId, Description> promised) {
    links.forEach(link -> link.begin(Optional.ofNullable(promised.get(link.node()))));
    links.forEach(FollowerLink::pump);
    update();
    nextTick = cluster.runLater(this::tick);
    LateCommits.watch(this, this::hurry);
  }

  private void hurry() {
    own.syncs().catchUp();
    links.forEach(FollowerLink::hurry);
  }

  private void tick() {
    if (stopped) {
      return;
    }
    try {
      wantAcknowledged();
      noteProgress();
      keeper.tick();
      own.snapshot().ifPresent(StoredSnapshot::tick);
      lostQuorum = keeper.lostQuorum();
      links.forEach(FollowerLink::tick);
      update();
      cleanReleased();
      checkFollowers();
      nextTick = cluster.runLater(this::tick);
    } catch (RuntimeException | Error e) { // without ticks a silent follower is never asked again
      over(e);
    }
  }

  /**
   * With W = 1 the leader's copy can meet the quorum before the caller waits. The wait then returns
   * at once and requests nothing, but the followers must still get the record.
   */
  private void wantAcknowledged() {
    if (cluster.quorum().w() == 1) {
      Level level = cluster.quorum().level();
      wanted.raise(level, marks.lsnAt(level));
    }
  }

  /** Tells the own replica, in memory, how far each member has come. */
  private void noteProgress() {
    long committedLsn = marks.lsnAt(Level.SYNCED);
    links.forEach(link -> link.report(committedLsn));
    keeper.leaderReached(Math.min(committedLsn, own.log().durableLsn()));
    Roster roster = keeper.roster();
    own.copy().learn(known -> known.log().id() == logId ? known.knowing(roster) : known);
  }

  /**
   * Passes on what this term has committed, before a clean end. Does not wait for the followers.
   */
  void shareProgress() {
    if (!stopped) {
      noteProgress();
      links.forEach(FollowerLink::share);
    }
  }

  private void checkFollowers() {
    if (!keeper.isLeaderCurrent()) {
      over(
          new ReplicaMismatchException(
              "the directory of %s is out of date; start it as a follower"
                  .formatted(cluster.self())));
    } else if (links.stream().anyMatch(link -> link.outrankedTicks() >= OUTRANKED_TICKS)
        && 1 + links.stream().filter(FollowerLink::isAvailable).count()
            >= rules.promisesNeeded(cluster.quorum())) {
      events.outranked().accept(this);
    }
  }

  /** Ends the term; its watermarks stay as they are. */
  void stop() {
    marks.freeze();
    stopped = true;
    nextTick.cancel();
    links.forEach(FollowerLink::stop);
  }

  boolean isStopped() {
    return stopped;
  }

  void background(Runnable task) {
    cluster.workers().background().execute(() -> guarded(task));
  }

  /**
   * Runs a step for another thread's executor, which would drop an error and leave it half done.
   */
  void guarded(Runnable step) {
    try {
      step.run();
    } catch (Error e) {
      over(e);
    }
  }

  /** The LSN up to which W replicas have reached the level. */
  long lsnAt(Level level) {
    return marks.lsnAt(level);
  }

  /** Throws if so many members have lost their data that waiting for them is of no use. */
  void requireQuorumLeft() throws TooFewReplicasException {
    String why = lostQuorum;
    if (!why.isEmpty()) {
      throw new TooFewReplicasException("the record was not appended", why);
    }
  }

  long unwantedBytes() {
    return tail.bytesAfter(wanted.lsnFrom(Level.RECEIVED));
  }

  /**
   * Returns the LSN, or 0 if the local log has no room now. {@code record} must not change.
   *
   * @throws DeposedException when another leader has started
   */
  long append(ByteBuffer record) throws IOException {
    synchronized (appending) {
      long lsn = own.append(term, record);
      if (lsn == 0) {
        return 0;
      }
      if (lsn != tail.lastLsn() + 1) { // followers would get this record under another LSN
        throw new WalFailedException(
            "lsn=" + lsn + " can't be replicated because an earlier append did not complete", null);
      }
      tail.add(record, evictableLsn(), marks.copiedLsn());
      return lsn;
    }
  }

  /**
   * The tail keeps what the own log has not written, unless that log is in memory and can't be
   * read, and what the {@link AppendGate} counts.
   */
  private long evictableLsn() {
    return own.log().level() == Level.RECEIVED
        ? marks.lsnAt(Level.RECEIVED)
        : Math.min(own.log().writtenLsn(), marks.lsnAt(Level.WRITTEN));
  }

  /** Notes a caller that is about to wait for the record. */
  void noteCommit(long lsn, Level level) {
    if (commits.isEnabled() && level == Level.SYNCED) {
      commits.add(lsn, marks.lsnAt(level));
    }
  }

  /** Brings the record to {@code level} in the local log and at the followers. */
  void want(Level level, long lsn) throws IOException {
    if (lsn > tail.lastLsn()) {
      throw cutOff(lsn);
    }
    long earlierLsn = wanted.lsnAt(level);
    wanted.raise(level, lsn);
    sendWanted(); // first, because the followers' way is the longer one
    if (!commits.isEnabled() || level != Level.SYNCED) {
      wantOwn(level, lsn, 1);
      return;
    }
    for (CommitCounter.Part part : commits.parts(earlierLsn, lsn)) {
      wantOwn(level, part.lsn(), part.commits());
    }
  }

  private void wantOwn(Level level, long lsn, int commits) throws IOException {
    BatchListener reached = new CommitBatch(commits, (_, failure) -> ownReached(failure));
    try {
      own.syncs().await(lsn, level, reached);
    } catch (IllegalArgumentException e) {
      throw cutOff(lsn);
    }
  }

  /**
   * Leaves the sending to the network thread, if it is known. That thread must be woken for any
   * message, and then sends the records of all callers that have come meanwhile in one.
   */
  private void sendWanted() {
    if (!(cluster.workers() instanceof NetworkWorkers workers && workers.mayBlock())) {
      links.forEach(FollowerLink::pump);
    } else if (!sending.get() && sending.compareAndSet(false, true)) {
      workers.executeUnlessClosed(this::sendOnNetwork);
    }
  }

  private void sendOnNetwork() {
    sending.set(false);
    try {
      links.forEach(FollowerLink::pump);
    } catch (RuntimeException | Error e) { // a link may wait for what it never sent
      over(e);
    }
  }

  /**
   * Failures other than {@link WalFailedException} come from truncation or closing by this leader.
   */
  private void ownReached(IOException failure) {
    if (failure instanceof WalFailedException) {
      over(failure);
      return;
    }
    try {
      update();
    } catch (Error e) {
      over(e);
    }
  }

  /**
   * Raises the low-water mark, as far as no follower needs the records after its snapshot; the rest
   * follows later. The followers get the mark with the next records. Blocks on disk I/O.
   */
  void truncateBefore(long lsn) throws IOException {
    requirePromise();
    if (!links.isEmpty()
        && rules.guards(Guard.OTHER_SNAPSHOT_SETTING)
        && own.hasUncopiedSnapshot()) {
      throw new IOException(
          "snapshots=false: the followers would delete records without getting the store's"
              + " snapshot");
    }

    try {
      if (lsn - 1 > own.log().durableLsn()) { // the local log may be among the last to sync
        Uninterrupted.run(() -> own.log().await(lsn - 1, Level.SYNCED));
      }
      own.noteSnapshot();
      own.log().truncateBefore(Math.min(lsn, retainedLsn()));
      wantedFirstLsn = Math.max(wantedFirstLsn, lsn);
    } catch (IllegalArgumentException e) {
      throw cutOff(lsn);
    }
  }

  private long retainedLsn() {
    return links.stream().mapToLong(FollowerLink::retainedLsn).min().orElse(Long.MAX_VALUE);
  }

  private void cleanReleased() {
    if (!stopped && retainedLsn() >= wantedFirstLsn) {
      cleaner.forgetBelow(wantedFirstLsn);
    }
  }

  /** Returns the error for a record truncated by a later leader, or at the start of this term. */
  IOException cutOff(long lsn) {
    return own.promised().equals(term)
        ? new IOException("lsn=" + lsn + " was removed by a log truncation")
        : new DeposedException(term, own.promised());
  }

  /** Data read from the local copy before this check is this leader's and no other's. */
  private void requirePromise() throws DeposedException {
    if (!own.promised().equals(term)) {
      throw new DeposedException(term, own.promised());
    }
  }

  /** Followers may delete records below this mark, and can't get them from this log. */
  long firstLsn() {
    long lsn = own.log().firstLsn();
    if (own.promised().equals(term)) {
      firstLsn = lsn;
    }
    return firstLsn;
  }

  /** Throws {@link DeposedException} when another leader may have truncated the local log. */
  Records read(long afterLsn, long toLsn, int maxBytes) throws IOException {
    Records records = own.copy().read(afterLsn, toLsn, maxBytes);
    requirePromise();
    return records;
  }

  /** Throws {@link DeposedException} when the snapshot may be another leader's. */
  LogRequest.Part snapshotPart(Installer.Source source, long offset, int maxBytes)
      throws IOException {
    LogRequest.Part part = source.part(offset, maxBytes);
    requirePromise();
    return part;
  }

  boolean counts(ReplicaStatus standing) {
    return rules.counts(standing, term);
  }

  /** Begins a session with a follower that matches the log. */
  FollowerSession admit(NodeId node, Description found, IdentityCheck.Finding finding) {
    RosterKeeper.Admission admission = keeper.admit(node, found, finding, tail.lastLsn());
    Level safest = own.copy().safest();
    if (admission.isBehind()) {
      wanted.raise(safest, admission.targetLsn());
    }
    return new FollowerSession(keeper, node, admission, safest);
  }

  void progressed() {
    events.progressed().run();
  }

  /** Has the own replica and the followers store a new version of the roster. */
  private void announce() {
    long version = keeper.version();
    if (version > announcedVersion.get()
        && announcedVersion.getAndAccumulate(version, Math::max) < version) {
      background(this::storeRoster);
      links.forEach(FollowerLink::pump);
    }
  }

  private void storeRoster() {
    if (stopped) {
      return;
    }
    RosterKeeper.Notice notice = keeper.notice(cluster.self(), 0, true);
    own.handle(
        cluster.self(),
        notice.request(),
        reply -> {
          if (reply instanceof Failed failed) {
            over(new IOException("the leader's own replica has failed: " + failed.reason()));
          } else if (reply instanceof Stands) {
            keeper.stored(cluster.self(), notice.version());
            links.forEach(FollowerLink::pump);
          }
          update();
        });
  }

  /** Must be called, without a link's monitor, when a replica has answered. */
  void update() {
    if (stopped) {
      return;
    }
    if (!own.promised().equals(term)) {
      over(new DeposedException(term, own.promised()));
      return;
    }
    // Counted first: the watermarks must include what the adopters have before the log serves.
    boolean adopted =
        !serving
            && marks.adopters() >= rules.adoptersNeeded(cluster.quorum())
            && keeper.establish();
    boolean moved = marks.update();
    if (moved) { // at once, so that no later leader makes this replica remove what was acknowledged
      own.copy().committedUpTo(term, marks.lsnAt(Level.SYNCED));
    }
    if (adopted) {
      serving = true;
      events.serving().run();
    }
    if (moved) {
      events.moved().run();
    }
    announce();
  }

  /** Not reported for a new start on this node, which first stops this term. */
  void over(Throwable how) {
    if (!stopped) {
      events.over().accept(how);
    }
  }

  /** The state of each member, in the order of {@link LogCluster#members}. */
  Map<NodeId, ReplicaState> states() {
    Map<NodeId, ReplicaState> states = new LinkedHashMap<>();
    cluster.members().forEach(node -> states.put(node, own.state()));
    links.forEach(link -> states.put(link.node(), link.state()));
    return states;
  }

  /** Whether enough replicas can adopt the term once they have synced what they hold. */
  boolean awaitsSyncs() {
    long syncing = links.stream().filter(FollowerLink::mustSyncToAdopt).count();
    return syncing > 0 && marks.adopters() + syncing >= rules.adoptersNeeded(cluster.quorum());
  }

  String troubles() {
    return states().entrySet().stream()
        .flatMap(
            each -> each.getValue().problem().map(text -> each.getKey() + ": " + text).stream())
        .collect(Collectors.joining("; "));
  }
}
