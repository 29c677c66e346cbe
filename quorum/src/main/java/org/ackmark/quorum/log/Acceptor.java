package org.ackmark.quorum.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.ackmark.quorum.log.LogReply.Description;
import org.ackmark.quorum.log.LogReply.Failed;
import org.ackmark.quorum.log.LogReply.Fetched;
import org.ackmark.quorum.log.LogReply.Promise;
import org.ackmark.quorum.log.LogReply.Refused;
import org.ackmark.quorum.log.LogReply.Stands;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service.Replier;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * Carries out leaders' requests on one replica: promises, adoptions, appends and snapshots.
 * Requests are handled one after another, under this object's monitor. Work that takes long, and
 * that appends need not wait for, runs in the background without the monitor.
 */
final class Acceptor {
  /** The maximum number of bytes in one reply; a single larger record is sent whole. */
  private static final int MAX_FETCHED_BYTES = 8 << 20;

  /** No valid term is this far above the promised one; accepting it could use up the terms. */
  private static final long MAX_STARTS_MISSED = 1 << 24;

  /** A leader repeats its requests while the disk is slow. Those beyond this number are dropped. */
  private static final int MAX_IN_BACKGROUND = 16;

  private final TermedLog copy;
  private final Installer installer;
  private final Executor background;
  private final Supplier<Description> description;
  private final Cleaner cleaner;
  private final Rules rules;
  private final AtomicReference<String> failure = new AtomicReference<>("");
  private final AtomicInteger inBackground = new AtomicInteger();

  private boolean publishing; // guarded by this
  private Term agreed = Term.NONE; // the log is a prefix of its leader's; guarded by this

  /**
   * Serialises the leader's appends with promises, and thus with all changes by a later leader. It
   * is never held during disk I/O, and is separate from this object's monitor, which a truncation
   * holds while waiting for a visitor that may append.
   */
  private final Object appending = new Object();

  private Term promising = Term.NONE; // stored, or about to be; guarded by appending

  Acceptor(
      TermedLog copy,
      Installer installer,
      Executor background,
      Supplier<Description> description,
      Rules rules) {
    this.copy = copy;
    this.installer = installer;
    this.background = background;
    this.description = description;
    this.cleaner = new Cleaner(copy.log(), background, this::fail);
    this.rules = rules;
  }

  private Wal log() {
    return copy.log();
  }

  private Term promised() {
    return copy.promised();
  }

  /** Why no request is served; empty while they are. */
  String failure() {
    return failure.get();
  }

  private LogReply fail(Throwable e) {
    failure.compareAndSet("", e instanceof WalFailedException ? e.getMessage() : e.toString());
    return new Failed(failure());
  }

  /** Waits for a request in progress, and fails later ones. Returns whether it had not failed. */
  synchronized boolean close() {
    awaitPublished();
    return failure.compareAndSet("", "the replica is closed");
  }

  ReplicaStatus standing() {
    return copy.standing(installer.snapshotLsn());
  }

  private Stands stands() {
    return new Stands(standing());
  }

  long appendOwn(Term term, ByteBuffer record) throws IOException {
    synchronized (appending) {
      if (!promising.equals(term)) {
        throw new DeposedException(term, promising);
      }
      if (!failure().isEmpty()) {
        throw new WalFailedException("the leader's own replica has failed: " + failure(), null);
      }
      return log().tryAppend(record);
    }
  }

  private void promise(Term term) throws IOException {
    synchronized (appending) {
      promising = term;
    }
    copy.promise(term);
  }

  synchronized LogReply promiseAbove(Term highest, NodeId leader) {
    awaitPublished();
    Term promised = promised();
    Term term = rules.next(highest.isAbove(promised) ? highest : promised, leader);
    return answer(new LogRequest.Prepare(term), 0, reply -> {}, log()::await);
  }

  /** Returns the reply; null when it is sent later. */
  synchronized LogReply answer(
      LogRequest request, long committedLsn, Replier replier, Replica.Waiting waiting) {
    if (publishing && request.term().isAbove(promised())) {
      awaitPublished();
    }
    LogReply refusal = refusal(request.term());
    if (refusal != null) {
      return refusal;
    }
    if (committedLsn > 0 && follows(request.term())) {
      copy.committedUpTo(request.term(), committedLsn);
    }
    return attempt(() ->
        switch (request) {
          case LogRequest.Append append -> append(append, replier, waiting);
          case LogRequest.Prepare prepare -> prepare(prepare);
          case LogRequest.Enrol enrol -> enrol(enrol, replier);
          case LogRequest.Fetch fetch -> fetch(fetch);
          case LogRequest.FetchSnapshot fetch -> installer.read(fetch, bounded(fetch.maxBytes()));
          case LogRequest.Adopt adopt -> adopt(adopt, replier);
          case LogRequest.Install install -> install(install, replier);
          default -> throw new IllegalArgumentException("request=" + request);
        });
  }

  private LogReply refusal(Term term) {
    if (!failure().isEmpty()) {
      return new Failed(failure());
    }
    if (rules.refuses(term, promised())) {
      return new Refused(promised());
    }
    if (term.starts() - promised().starts() > MAX_STARTS_MISSED) {
      return new Failed(
          "term=%s is impossibly high: the highest term that this replica has accepted is %s"
              .formatted(term, promised()));
    }
    return null;
  }

  private LogReply attempt(ScopedValue.CallableOp<LogReply, IOException> work) {
    try {
      return work.call();
    } catch (IllegalArgumentException e) { // for example a level that this log can't reach
      return new Failed("the request is not valid for this replica: " + e.getMessage());
    } catch (IOException | RuntimeException | Error e) {
      return fail(e);
    }
  }

  /**
   * Whether to drop a request from another node, which repeats it. The leader on this node asks
   * only once, and would wait for ever.
   */
  boolean isTooBusyFor(LogRequest request) {
    return (request instanceof LogRequest.Install || request instanceof LogRequest.Enrol)
        && inBackground.get() >= MAX_IN_BACKGROUND;
  }

  private void replyLater(Replier replier, ScopedValue.CallableOp<LogReply, IOException> work) {
    inBackground.incrementAndGet();
    background.execute(() -> {
      LogReply reply = failure().isEmpty() ? attempt(work) : new Failed(failure());
      inBackground.decrementAndGet();
      replier.reply(reply);
    });
  }

  private LogReply prepare(LogRequest.Prepare request) throws IOException {
    promise(request.term());
    copy.write(); // the leader may fetch the records that the promise reports
    return new Promise(request.term(), description.get(), copy.history());
  }

  /** Checks what the leader has checked, because another leader may have enrolled it since. */
  private LogReply enrol(LogRequest.Enrol request, Replier replier) throws IOException {
    IdentityCheck.Finding finding =
        new IdentityCheck(request.log(), request.roster(), rules)
            .ofSettings(request.node(), copy.membership(), installer.keepsSnapshots());
    if (finding.role() == IdentityCheck.Role.MISMATCH) {
      return new Failed(finding.reason());
    }
    installer.stored().ifPresent(StoredSnapshot::tick); // a busy leader sends no probes
    copy.learn(membership -> membership.enrolled(request));
    promise(request.term());
    if (!request.durably() || copy.isMembershipStored()) {
      return stands();
    }
    replyLater(
        replier,
        () -> {
          copy.storeMembership();
          return stands();
        });
    return null;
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
    if (cutsCommitted(kept, leaders)) {
      return new Failed(
          ("the replica holds records that were committed up to %s and that the leader lacks; it"
                  + " keeps them, so that an operator can choose between the two histories")
              .formatted(copy.membership().committed()));
    }
    if (kept.isEmpty()) { // the logs agree only below the known terms
      ReplicaStatus standing = standing();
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

  /** Only replicas that have lost data can lead to this. */
  private boolean cutsCommitted(OptionalLong kept, History leaders) {
    History own = copy.history();
    // A snapshot holds only committed records, and may be newer than the term file.
    long knownLsn = Math.max(copy.membership().committedLsn(), installer.snapshotLsn());
    long committedLsn = Math.min(knownLsn, own.lastLsn());
    // Without a common term, the logs differ wherever both know the term.
    long sharedLsn = kept.orElse(Math.max(own.knownFromLsn(), leaders.knownFromLsn()) - 1);
    return committedLsn > sharedLsn && rules.guards(Guard.COMMITTED_RECORDS);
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
    if (!failure().isEmpty() || notSafe != null) {
      return new Failed(failure().isEmpty() ? notSafe.toString() : failure());
    }
    try {
      copy.adopt(request.term(), request.history());
      return stands();
    } catch (IOException | RuntimeException | Error e) {
      return fail(e);
    }
  }

  private LogReply append(LogRequest.Append request, Replier replier, Replica.Waiting waiting)
      throws IOException {
    Records records = request.records();
    if (!follows(request.term()) || records.firstLsn() > copy.lastLsn() + 1) {
      return stands();
    }
    if (request.isProbe()) {
      probed(request.level());
    }
    copy.append(records);
    forgetBelow(request.lowWaterLsn());
    Stands now = stands();
    if (records.lastLsn() < 1 || records.lastLsn() <= now.standing().lsnAt(request.level())) {
      return now;
    }
    AckListener.Brief reached = (_, e) -> replier.reply(acknowledgement(request.term(), e));
    waiting.until(
        records.lastLsn(),
        request.level(),
        log().delaysSyncs() ? new CommitBatch(records.payloads().size(), reached) : reached);
    return null;
  }

  private void probed(Level level) {
    installer.stored().ifPresent(StoredSnapshot::tick);
    if (level == Level.SYNCED) {
      copy.syncs().catchUp();
    }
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

  private LogReply install(LogRequest.Install request, Replier replier) throws IOException {
    LogRequest.Part part = request.part();
    if (needs(request)) {
      if (part.onlySkips()) {
        copy.write(); // the records must be read, to see whether they are a store's
      }
      ByteBuffer bytes =
          ByteBuffer.allocate(part.bytes().remaining()); // the network reuses its own
      bytes.put(part.bytes().duplicate()).flip();
      replyLater(
          replier,
          () ->
              receive(request, new LogRequest.Part(part.lsn(), part.offset(), bytes, part.last())));
      return null;
    }
    return stands();
  }

  /** False for a part that comes too early, too late, or twice. */
  private synchronized boolean needs(LogRequest.Install request) {
    long lsn = request.part().lsn();
    boolean installed = holds(request) && installer.replacedLsn() >= lsn;
    return promised().equals(request.term()) && lsn >= log().firstLsn() - 1 && !installed;
  }

  private boolean holds(LogRequest.Install request) {
    return follows(request.term()) && copy.lastLsn() >= request.part().lsn();
  }

  private LogReply receive(LogRequest.Install request, LogRequest.Part part) throws IOException {
    if (needs(request)) {
      Optional<LogReply> unfinished = installer.receive(part);
      if (unfinished.isPresent()) {
        return unfinished.get();
      }
      publish(request);
    }
    LogReply refusal = refusal(request.term());
    return refusal != null ? refusal : stands();
  }

  /**
   * Appends go on while a copy of records that the log holds gets its name, and older ones are
   * deleted.
   */
  private void publish(LogRequest.Install request) throws IOException {
    synchronized (this) {
      awaitPublished();
      if (!failure().isEmpty() || !needs(request)) {
        return;
      }
      if (!holds(request)) {
        copy.skipTo(request.part().lsn(), request.term(), request.history(), installer);
        agreed = request.term();
        return;
      }
      publishing = true;
    }
    try {
      installer.publish(request.part().lsn());
    } finally {
      synchronized (this) {
        publishing = false;
        notifyAll();
      }
    }
  }

  /** A new leader, or the next owner of the directory, must not find the snapshots changing. */
  private synchronized void awaitPublished() {
    Uninterrupted.run(() -> {
      while (publishing) {
        wait();
      }
    });
  }
}
