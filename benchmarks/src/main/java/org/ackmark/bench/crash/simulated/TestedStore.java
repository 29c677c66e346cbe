package org.ackmark.bench.crash.simulated;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.StoreLoss.Failure;
import org.ackmark.results.model.Replication;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * A store on a built-in log, and what it promises. Immutable.
 *
 * @param quorum of one replica if the log is alone
 * @param survives the failures in which it must lose nothing
 * @param bounded whether a power loss must stay within the log's limits
 * @param mayFail how many machines may stay away or reboot
 */
record TestedStore(
    String name,
    WalOptions options,
    Quorum quorum,
    boolean alone,
    Set<Failure> survives,
    boolean bounded,
    int mayFail) {

  /**
   * Logs that differ only in their read quorum or in where their replicas are give equal stores.
   */
  static TestedStore of(LogSpec log) {
    WalOptions options = log.options().orElseThrow();
    int w = log.replication().map(on -> on.quorum().w()).orElse(1);
    Set<Failure> survives = EnumSet.noneOf(Failure.class);
    if (log.walGuarantee() != Guarantee.NOTHING) {
      survives.add(Failure.PROCESS);
    }
    if (log.walGuarantee() == Guarantee.POWER_LOSS) {
      survives.add(Failure.POWER);
    }
    if (w > 1) {
      survives.add(Failure.MACHINE);
    }
    return new TestedStore(
        log.name(),
        options,
        new Quorum(log.replicas(), log.replicas() - w + 1, w, log.level()),
        log.replication().isEmpty(),
        survives,
        options.variant().policy() == Variant.Policy.INTERVAL && log.level() == Level.WRITTEN,
        Replication.mayFail(log.replicas(), w, survives.contains(Failure.POWER)));
  }

  /** Returns a store with these promises that runs another log, as a control does. */
  TestedStore running(Variant variant, Quorum other) {
    return new TestedStore(name, WalOptions.of(variant), other, alone, survives, bounded, mayFail);
  }

  /** Returns the failures after which a disk is left to read. */
  List<Failure> failures() {
    return quorum.n() > 1 ? List.of(Failure.values()) : List.of(Failure.PROCESS, Failure.POWER);
  }

  ReplicaLoss.Log log() {
    return new ReplicaLoss.Log(name, quorum.n(), quorum.w(), quorum.level().name());
  }
}
