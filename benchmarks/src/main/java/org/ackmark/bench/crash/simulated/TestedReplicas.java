package org.ackmark.bench.crash.simulated;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.results.model.Replication;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * A subject on a built-in log, and the outages to try on it. Logs that differ only in their read
 * quorum or in where their replicas are give equal values. Immutable.
 *
 * @param quorum of one replica if the log is alone
 * @param bounded whether a blackout must stay within the log's limits
 * @param lying whether the disks report syncs without doing them, as in a control
 */
@RecordBuilder
record TestedReplicas(
    String name,
    Subject subject,
    WalOptions options,
    Quorum quorum,
    boolean alone,
    List<Outage> outages,
    boolean bounded,
    boolean lying)
    implements TestedReplicasBuilder.With {

  /** Returns a bare log, still without outages. */
  static TestedReplicas log(LogSpec log) {
    int w = log.replication().map(on -> on.quorum().w()).orElse(1);
    return new TestedReplicas(
        log.name(),
        new LogSubject(),
        log.options().orElseThrow(),
        new Quorum(log.replicas(), log.replicas() - w + 1, w, log.level()),
        log.replication().isEmpty(),
        List.of(),
        false,
        false);
  }

  /** Returns a store whose processes, power and machines fail. */
  static TestedReplicas store(LogSpec log) {
    TestedReplicas bare = log(log);
    Quorum quorum = bare.quorum;
    List<Outage> outages = new ArrayList<>();
    outages.add(Outage.ofFirst(quorum.n(), quorum, Fate.KILLED));
    outages.add(Outage.ofFirst(quorum.n(), quorum, Fate.BACK));
    int mayFail = Replication.mayFail(quorum.n(), quorum.w(), quorum.level() == Level.SYNCED);
    if (mayFail > 0) {
      outages.add(Outage.ofFirst(mayFail, quorum, Fate.AWAY_OR_BACK));
    } else if (quorum.n() > 1) {
      outages.add(Outage.ofFirst(1, quorum, Fate.AWAY));
    }
    return bare.withSubject(new StoreSubject())
        .withOutages(List.copyOf(outages))
        .withBounded(
            bare.options.variant().policy() == Variant.Policy.INTERVAL
                && quorum.level() == Level.WRITTEN);
  }

  /** Returns a copy with these promises that runs another log, as a control does. */
  TestedReplicas running(Variant variant, Quorum other) {
    return withOptions(WalOptions.of(variant)).withQuorum(other);
  }

  /** Returns whether an outage must stay within the log's limits. */
  boolean bounds(Outage outage) {
    return bounded && outage.isBlackout();
  }

  ReplicaLoss.Log label() {
    return new ReplicaLoss.Log(name, quorum.n(), quorum.w(), quorum.level().name());
  }
}
