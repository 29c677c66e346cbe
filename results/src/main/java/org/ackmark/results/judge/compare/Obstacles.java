package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.store.StoredRun;

/** Says why runs from different times get no verdict. Pure. */
final class Obstacles {
  static final String ENVIRONMENTS =
      "environments are compared: differences are attributed to the environment, not a regression";

  private Obstacles() {}

  /** Says that the candidate includes all of this base. */
  static String same(List<StoredRun> base) {
    return base.getFirst().fromJmh()
        ? "base and candidate are the same results; specify different files"
        : "every run of the base is also a candidate; specify different runs";
  }

  /** Joins the reasons; null if there are none. */
  static String sentence(Stream<List<String>> reasons) {
    return reasons.flatMap(List::stream).reduce((one, next) -> one + "; " + next).orElse(null);
  }

  /** Returns the reasons that rule out any comparison, such as different methods or profiles. */
  static List<String> methodAndProfile(List<StoredRun> runs) {
    List<String> reasons = new ArrayList<>();
    difference(runs, "method version", r -> String.valueOf(r.run().methodVersion()))
        .forEach(reasons::add);
    difference(runs, "profile", r -> r.run().profileName() + " " + r.profileHash())
        .map(reason -> reason + " (see the profile in each run's run.json)")
        .forEach(reasons::add);
    runs.stream()
        .filter(r -> !r.run().claimsFigures())
        .findFirst()
        .ifPresent(r ->
            reasons.add(
                "run %s shows only that each log works: its profile '%s' is too short to measure anything"
                    .formatted(r.run().id(), r.run().profileName())));
    return reasons;
  }

  /** Returns further reasons that rule out a verdict: different machines, or too few sessions. */
  static List<String> sessions(List<StoredRun> base, List<StoredRun> both) {
    List<String> reasons = new ArrayList<>();
    difference(both, "fingerprint of the machine", r -> r.environment().fingerprint())
        .map(reason -> reason + " (compare --across environment shows what differs)")
        .forEach(reasons::add);
    long days = UnpairedComparison.days(base);
    if (base.size() < UnpairedComparison.MIN_RUNS || days < UnpairedComparison.MIN_DAYS) {
      reasons.add(
          "the base has %s on %s; a verdict needs at least %s runs on %s days, to estimate the noise between runs"
              .formatted(
                  Quantities.count(base.size(), "run"),
                  Quantities.count(days, "day"),
                  UnpairedComparison.MIN_RUNS,
                  UnpairedComparison.MIN_DAYS));
    }
    return reasons;
  }

  private static Stream<String> difference(
      List<StoredRun> runs, String what, Function<StoredRun, String> fact) {
    List<String> all = runs.stream().map(fact).distinct().toList();
    return all.size() == 1
        ? Stream.empty()
        : Stream.of("the " + what + " is not the same: " + String.join(", ", all));
  }
}
