package org.ackmark.results.baseline;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.results.RunStatus;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.stats.Nights;

/** Finds the series of runs by which the gate judges, for a history. */
public final class RunSeries {
  private RunSeries() {}

  /** Returns the stored baselines, except those that another one continues. */
  public static List<Baseline> in(BaselineStore store) {
    return latest(
        store.all().stream()
            .map(all ->
                all.only(
                    it -> it.run().status() != RunStatus.INTERRUPTED && it.run().claimsFigures()))
            .filter(it -> !it.runs().isEmpty())
            .toList());
  }

  /** Returns the baselines that a job would have if it had promoted these runs, in this order. */
  public static List<Baseline> of(List<StoredRun> runs) {
    Map<List<Object>, Baseline> bySetup = new LinkedHashMap<>();
    for (StoredRun run : runs) {
      List<Object> setup =
          List.of(run.environment().fingerprint(), run.profileHash(), run.run().methodVersion());
      List<StoredRun> series =
          new ArrayList<>(
              Optional.ofNullable(bySetup.get(setup))
                  .or(() -> continued(run, bySetup.values()))
                  .map(Baseline::runs)
                  .orElse(List.of()));
      series.add(run);
      bySetup.put(
          setup,
          new Baseline(
              BaselineGate.MAIN,
              run.environment().fingerprint(),
              run.profileHash(),
              series,
              List.of()));
    }
    return latest(List.copyOf(bySetup.values())).stream()
        .map(it ->
            new Baseline(
                it.name(),
                it.fingerprint(),
                it.profileHash(),
                it.runs(),
                AcceptedFile.of(it.runs())))
        .toList();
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

  private static List<Baseline> latest(List<Baseline> all) {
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
