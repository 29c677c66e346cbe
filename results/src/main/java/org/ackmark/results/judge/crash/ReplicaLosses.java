package org.ackmark.results.judge.crash;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.store.RunDirectory;

/**
 * The results of simulated power failures for the replicated logs of a benchmark run. The results
 * are stored in {@value #FILE}. The file is written only if the simulation passed its control test,
 * whose correct result is known in advance. Immutable.
 *
 * @param rows one row for each combination of log, failed replicas, and whether those replicas
 *     restarted
 * @param stores what a store lost on each of these logs, and on the single logs whose stores were
 *     measured; empty in older runs
 */
public record ReplicaLosses(List<ReplicaLoss> rows, List<ReplicaLoss> stores) {
  public static final String FILE = "replica-losses.json";

  /** The losses of a run that measured none. */
  public static final ReplicaLosses NONE = new ReplicaLosses(List.of());

  private static final String OWN_LOG = "log";

  public ReplicaLosses {
    rows = List.copyOf(Checks.present("rows", rows));
    stores = stores == null ? List.of() : List.copyOf(stores);
  }

  public ReplicaLosses(List<ReplicaLoss> rows) {
    this(rows, List.of());
  }

  /** Returns the losses that a run has stored, or {@link #NONE}. */
  public static ReplicaLosses read(RunDirectory run) {
    return run.exists(FILE) ? run.object(FILE, ReplicaLosses.class) : NONE;
  }

  /** Stores the losses in a run. They are durable on return. */
  public void write(RunDirectory run) {
    run.write(FILE, this);
  }

  /** Returns the loss when these replicas lose power at once; empty if it was not measured. */
  public Optional<ReplicaLoss> of(Point point, Collection<Integer> failing, Fate fate) {
    return rowsOf(point).stream()
        .filter(row -> row.fate() == fate && Set.copyOf(row.failing()).equals(Set.copyOf(failing)))
        .findFirst();
  }

  /** Returns the rows with the log and the quorum of a point. */
  public List<ReplicaLoss> rowsOf(Point point) {
    return rows.stream().filter(row -> logOf(point).equals(Optional.of(row.log()))).toList();
  }

  /** Returns what a store lost with the log and the quorum of a point. */
  public List<ReplicaLoss> storesOf(Point point) {
    return stores.stream()
        .filter(it ->
            it.alone()
                ? Replication.of(point).isEmpty() && it.log().variant().equals(point.variant())
                : logOf(point).equals(Optional.of(it.log())))
        .toList();
  }

  /** Returns whether a log or a store lost what it guarantees to keep. */
  public boolean anyBroken() {
    return violation().isPresent();
  }

  /** Names the first store or log that lost what it guarantees to keep; empty if none did. */
  public Optional<String> violation() {
    return Stream.concat(stores.stream(), rows.stream())
        .filter(ReplicaLoss::broken)
        .map(ReplicaLoss::log)
        .findFirst()
        .map(log ->
            "%s on %s of %s broke its guarantee in a simulated crash"
                .formatted(log.variant(), log.writeQuorum(), log.replicas()));
  }

  private static Optional<ReplicaLoss.Log> logOf(Point point) {
    return Replication.of(point)
        .filter(it -> it.protocol().equals(OWN_LOG))
        .map(it ->
            new ReplicaLoss.Log(point.variant(), it.replicas(), it.writeQuorum(), it.level()));
  }
}
