package org.ackmark.results.judge.baseline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.ackmark.results.judge.gate.DeclaredGuarantees;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.store.ReleaseHabits;
import org.ackmark.results.store.StoredRun;

/**
 * Finds the guarantees that a run must keep: those of all runs since the last accepted one, so that
 * no promotion lowers them. All series of a name count, because another guarantee starts a new one.
 */
public final class HeldGuarantees {
  private HeldGuarantees() {}

  /** Blocks while it reads the stored runs, and throws a {@code ResultsException} if it can't. */
  public static DeclaredGuarantees of(StoredRun run, Baselines baselines, String name) {
    List<StoredRun> earlier =
        run.fromJmh() // it has no guarantee
            ? List.of()
            : baselines
                .runs(name)
                .filter(other -> !other.run().startedAt().isAfter(run.run().startedAt()))
                .sorted(Comparator.comparing(other -> other.run().startedAt()))
                .map(other -> Renaming.of(other, run).run())
                .toList();
    Predicate<StoredRun> sameProfile = it -> it.run().profileName().equals(run.run().profileName());
    boolean newProfile = earlier.stream().noneMatch(sameProfile);
    Map<List<Object>, List<Observation>> held = new HashMap<>();
    for (StoredRun other : earlier) {
      // Two profiles may give a built-in log different settings on purpose.
      List<Observation> own =
          DeclaredGuarantees.ofOwnBuild(other).stream()
              .filter(it -> newProfile || sameProfile.test(other) || it.ofThirdParty())
              .toList();
      Map<List<Object>, List<Observation>> found = Groups.by(own, DeclaredGuarantees::benchmark);
      if (AcceptedFile.exists(other.path()) || ReleaseHabits.replacedGuarantees(other.run())) {
        held.keySet().removeAll(found.keySet());
      }
      found.forEach((benchmark, blocks) ->
          held.computeIfAbsent(benchmark, _ -> new ArrayList<>()).add(blocks.getLast()));
    }
    return new DeclaredGuarantees(
        held.values().stream().flatMap(List::stream).toList(), DeclaredGuarantees.ofOwnBuild(run));
  }
}
