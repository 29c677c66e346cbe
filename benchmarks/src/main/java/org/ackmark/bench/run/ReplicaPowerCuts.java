package org.ackmark.bench.run;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.crash.simulated.ReplicaLab;
import org.ackmark.bench.crash.simulated.ReplicaLab.Case;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.model.Zoning;

/**
 * Plans and simulates crashes for the replicated logs and the stores in a benchmark run. Immutable.
 *
 * @param stores the logs on which a store is crashed
 * @param casesNs the total time, of which the cases get what the stores leave: the time that the
 *     benchmark profile allows per log variant, multiplied by the number of variants
 */
record ReplicaPowerCuts(List<Case> cases, List<LogSpec> stores, long casesNs) {
  /** The worst single replica to lose: no other one is sure to have every record. */
  private static final Set<Integer> LEADER = Set.of(0);

  /** Returns the cuts of a plan; none if it compares builds, since only this one is simulated. */
  static ReplicaPowerCuts of(RunPlan plan) {
    long eachNs = plan.profile().powerCutsNs();
    if (eachNs == 0 || !plan.arms().isEmpty()) {
      return new ReplicaPowerCuts(List.of(), List.of(), 0);
    }
    List<LogSpec> logs =
        plan.profile().points().stream()
            .map(Point::log)
            .filter(ReplicaLab::covers)
            .distinct()
            .toList();
    // Only the crashes of a store test a limit in time.
    Stream<LogSpec> alone =
        plan.profile().points().stream()
            .filter(point -> point.benchmark().usesStore() || point.log().lossWindow().isLimited())
            .map(plan.profile()::unsharded)
            .filter(plan.powerCutVariants()::contains);
    long variants = logs.stream().map(LogSpec::name).distinct().count();
    return new ReplicaPowerCuts(
        logs.stream().flatMap(ReplicaPowerCuts::cases).distinct().toList(),
        Stream.concat(alone, logs.stream()).toList(),
        variants * eachNs);
  }

  /** Returns about how long the simulation takes. */
  long timeNs() {
    return Math.max(casesNs, ReplicaLab.estimateNs(stores) + ReplicaLab.leastNs(cases));
  }

  private static Stream<Case> cases(LogSpec placed) {
    Replication replication = placed.replication().orElseThrow();
    LogSpec log = placed.on(Optional.of(replication.in(null))); // routes change nothing here
    int inZone = replication.zoning().map(Zoning::fullestReplicas).orElse(1);
    Set<Integer> zone = IntStream.range(0, inZone).boxed().collect(Collectors.toSet());
    Set<Integer> all = IntStream.range(0, log.replicas()).boxed().collect(Collectors.toSet());
    return Stream.of(
        new Case(log, LEADER, Fate.AWAY),
        new Case(log, LEADER, Fate.BACK),
        new Case(log, zone, Fate.AWAY),
        new Case(log, zone, Fate.BACK),
        new Case(log, all, Fate.BACK));
  }

  /** Measures the losses and stores them, unless a resumed run has them. Blocks meanwhile. */
  void simulate(Recording recording) throws IOException, InterruptedException {
    if (stores.isEmpty() || recording.results().exists(ReplicaLosses.FILE)) {
      return;
    }
    recording.throwIfStopped();
    long endNs = System.nanoTime() + casesNs;
    ReplicaLab lab = new ReplicaLab(recording.run().seed());
    recording.console().progress("simulating crashes of stores");
    List<ReplicaLoss> ofStores = lab.stores(stores);
    List<ReplicaLoss> rows = List.of();
    if (!cases.isEmpty()) {
      recording.console().progress("simulating power cuts on replicas");
      rows = lab.logs(cases, endNs - System.nanoTime());
    }
    new ReplicaLosses(rows, ofStores).write(recording.results());
  }
}
