package org.ackmark.results.judge.baseline;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.results.stats.Nights;
import org.ackmark.results.store.StoredRun;

/** Divides runs into the series that a job would have if it had promoted them. Immutable. */
public final class RunSeries {
  private final Map<List<Object>, Baseline> bySetup = new LinkedHashMap<>();

  /** Takes the runs in the order of their promotion. */
  RunSeries(List<StoredRun> runs) {
    for (StoredRun run : runs) {
      bySetup.put(setup(run), of(run).orElse(Baseline.empty(BaselineGate.MAIN)).plus(run));
    }
    bySetup.replaceAll((_, it) -> it.withAccepted(AcceptedFile.of(it.runs())));
  }

  /** Returns the series that a run belongs to or continues; empty if it starts a new one. */
  Optional<Baseline> of(StoredRun run) {
    return Optional.ofNullable(bySetup.get(setup(run))).or(() -> continued(run, bySetup.values()));
  }

  /** Returns the series, except those that another one continues. */
  List<Baseline> latest() {
    return latest(List.copyOf(bySetup.values()));
  }

  private static List<Object> setup(StoredRun run) {
    return List.of(run.environment().fingerprint(), run.profileHash(), run.run().methodVersion());
  }

  /**
   * A directory of runs may hold unrelated profiles, which no job would promote into one baseline.
   */
  private static Optional<Baseline> continued(StoredRun run, Collection<Baseline> all) {
    List<Baseline> alike =
        all.stream()
            .filter(it ->
                it.profileHash().equals(run.profileHash())
                    || it.runs().getLast().run().profileName().equals(run.run().profileName()))
            .toList();
    return Succession.nearest(run, alike).flatMap(Succession::continued);
  }

  /** Drops the series that another one continues. */
  static List<Baseline> latest(List<Baseline> all) {
    Set<Path> continued =
        all.stream()
            .flatMap(it -> it.runs().stream().limit(it.runs().size() - 1))
            .map(StoredRun::path)
            .collect(Collectors.toCollection(HashSet::new));
    // Adding also drops a second series that ends with the same run.
    return all.stream().filter(it -> continued.add(it.runs().getLast().path())).toList();
  }

  /**
   * Returns whether its job has gone on in another series: after a rollback, or with a new method.
   */
  public static boolean hasEnded(Baseline series, List<Baseline> all) {
    return all.stream()
        .filter(it -> it.name().equals(series.name()))
        .filter(it ->
            it.runs().getFirst().path().equals(series.runs().getFirst().path())
                || (it.fingerprint().equals(series.fingerprint())
                    && it.profileHash().equals(series.profileHash())))
        .anyMatch(it ->
            it.runs().stream().filter(run -> run.run().startedAt().isAfter(series.last())).count()
                >= Nights.LONG);
  }
}
