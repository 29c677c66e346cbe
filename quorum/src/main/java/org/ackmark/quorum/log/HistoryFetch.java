package org.ackmark.quorum.log;

import org.ackmark.quorum.log.LogReply.Fetched;
import org.ackmark.quorum.log.LogReply.Promise;
import org.ackmark.quorum.log.LogReply.Stands;
import org.ackmark.quorum.log.LogReply.Wants;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;

/**
 * Brings a starting leader's own log to the chosen history, with records or a snapshot from the
 * replica that holds it. What has arrived stays in the log if the start begins again. Used within
 * the steps of a {@link LeaderStart}, for one attempt.
 */
final class HistoryFetch {
  private final LogCluster cluster;
  private final LeaderStart start;
  private final Term term;
  private final History history;
  final NodeId holder;
  private final long holdersFirstLsn;
  private final Portion portion;

  private LogRequest question; // sent to the holder; null when none is open
  private long askedNs;
  private LogRequest ownRequest; // to the own replica; null when none is open

  HistoryFetch(
      LogCluster cluster, LeaderStart start, History history, NodeId holder, Promise promise) {
    this.cluster = cluster;
    this.start = start;
    this.term = promise.term();
    this.history = history;
    this.holder = holder;
    this.holdersFirstLsn = promise.standing().firstLsn();
    this.portion = new Portion(cluster);
  }

  void begin() {
    askOwn(new LogRequest.Adopt(term, history));
  }

  /** How long the open question has had no answer; 0 when there is none. */
  long waitedNs() {
    return question == null ? 0 : cluster.timer().nowNs() - askedNs;
  }

  /**
   * Called at intervals. Repeating the question at once would fill a narrow link with copies of the
   * answer. So it first sends a small request, whose reply comes after the answer unless that was
   * lost.
   */
  void tick() {
    LogRequest open = question;
    if (waitedNs() >= cluster.options().retry().toNanos()) {
      long sinceNs = askedNs;
      start.ask(
          holder,
          new LogRequest.Describe(),
          _ -> {
            if (open.equals(question) && askedNs == sinceNs) {
              ask(open);
            }
          });
    }
  }

  /** Whether the own replica is working on a snapshot; checking a large one takes long. */
  boolean isInstalling() {
    return ownRequest instanceof LogRequest.Install;
  }

  /** Whether the own replica is adopting the term, for which it syncs its log. */
  boolean isAdopting() {
    return ownRequest instanceof LogRequest.Adopt;
  }

  private void askOwn(LogRequest request) {
    ownRequest = request;
    start.ask(
        cluster.self(),
        request,
        reply -> {
          ownRequest = null;
          switch (reply) {
            case Stands stands -> continueFrom(request, stands.standing());
            case Wants wants -> {
              start.received(0, wants.offset());
              ask(new LogRequest.FetchSnapshot(term, wants.lsn(), wants.offset(), portion.bytes()));
            }
            // The holder's snapshot may be damaged, so another replica gets a chance.
            case LogReply.Failed _
                when request instanceof LogRequest.Install
                    && !start.failedHolders().contains(holder) ->
                start.stoppedBy(holder, reply);
            default -> start.stoppedBy(cluster.self(), reply);
          }
        });
  }

  private void continueFrom(LogRequest done, ReplicaStatus standing) {
    long haveLsn = standing.receivedLsn();
    start.received(haveLsn, 0);
    if (standing.adopted().equals(term)) {
      start.adopted();
    } else if (haveLsn >= history.lastLsn() && !(done instanceof LogRequest.Adopt)) {
      begin();
    } else if (haveLsn + 1 < holdersFirstLsn) {
      ask(new LogRequest.FetchSnapshot(term, 0, 0, portion.bytes()));
    } else {
      ask(new LogRequest.Fetch(term, haveLsn, portion.bytes()));
    }
  }

  private void ask(LogRequest next) {
    question = next;
    askedNs = cluster.timer().nowNs();
    start.ask(holder, next, reply -> answered(next, reply));
  }

  private void answered(LogRequest to, LogReply reply) {
    if (!to.equals(question)) {
      return;
    }
    portion.answeredAfter(waitedNs());
    question = null;
    switch (reply) {
      case Fetched fetched when !fetched.records().payloads().isEmpty() ->
          askOwn(new LogRequest.Append(term, fetched.records(), Level.RECEIVED, 0));
      case LogReply.FetchedSnapshot fetched ->
          askOwn(new LogRequest.Install(term, history, fetched.part()));
      default -> start.stoppedBy(holder, reply); // it has restarted, or lacks the records
    }
  }
}
