package org.ackmark.bench.tune;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.objective.Interference;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;

/**
 * Writes explanatory notes for the result of {@code ackmark tune}. The notes describe the load
 * tests in which a log configuration missed the user's objective.
 */
record StallNotes(VerifiedSetting setting) {
  /** Returns a sentence for each kind of miss that the figures of the answer do not show. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    List<LoadTestResult> counted = misses(setting.blocks());
    if (!counted.isEmpty() && counted.size() < setting.blocks().size()) {
      notes.add(
          "The objective was missed in %s of %s individual load tests: %s."
              .formatted(counted.size(), setting.blocks().size(), worst(counted)));
    }
    List<LoadTestResult> leftOut = misses(setting.leftOut());
    if (!leftOut.isEmpty()) {
      notes.add(
          "The setting missed the objective in %s under unusual disk or CPU conditions: %s. Such tests can make the verdict inconclusive, but can't fail the setting."
              .formatted(Quantities.count(leftOut.size(), "load test"), worst(leftOut)));
    }
    if (!setting.sharedStalls().isEmpty()) {
      notes.add(
          "A stall occurred while another setting or rate was being tested. It could equally have happened with this setting: %s."
              .formatted(worst(setting.sharedStalls())));
    }
    return notes;
  }

  /** Returns why the result is inconclusive, and what is confirmed; empty if no stall decided. */
  Optional<String> openAnswer() {
    return interference()
        .or(() ->
            Optional.of(
                    "A stall has already occurred, so more load tests could not confirm the"
                        + " objective. Try again when the machine is idle.")
                .filter(_ -> setting.isBroken()))
        .map(why -> why + " " + confirmed());
  }

  private Optional<String> interference() {
    List<LoadTestResult> all =
        Stream.concat(setting.loads().stream(), setting.sharedStalls().stream()).toList();
    List<LoadTestResult> misses = misses(all);
    long paused = count(misses, Interference.PAUSES);
    long compiling = count(misses, Interference.COMPILER);
    if (misses.isEmpty() || 2 * (paused + compiling) < misses.size()) {
      return Optional.empty();
    }
    return Optional.of(
        paused >= compiling
            ? "The machine paused in %s of %s load tests, which missed the objective."
                    .formatted(paused, all.size())
                + " Try dedicated CPUs."
            : "JIT compilation may be the cause: %s of %s load tests missed the objective while the compiler was active."
                    .formatted(compiling, all.size())
                + " Try again, or use more CPUs.");
  }

  private String confirmed() {
    List<Slo> confirmed = ConfirmedBounds.of(setting);
    String rate = Quantities.number(setting.finalist().ratePerSecond());
    return confirmed.isEmpty()
        ? "No less strict objective can be suggested, because too few undisturbed load tests sustained %s/s."
            .formatted(rate)
        : confirmed.stream()
            .map(slo -> "--slo '" + slo + "'")
            .collect(
                Collectors.joining(" and ", "The measurements do meet ", " at " + rate + "/s."));
  }

  private List<LoadTestResult> misses(List<LoadTestResult> loads) {
    return loads.stream().filter(load -> load.misses(setting.slo())).toList();
  }

  private static long count(List<LoadTestResult> loads, Interference cause) {
    return loads.stream().filter(load -> load.interference() == cause).count();
  }

  private static String worst(List<LoadTestResult> loads) {
    return PooledLatency.measured(loads).isEmpty()
        ? loads.getFirst().problem()
        : "the slowest commit took " + Quantities.time(PooledLatency.ns(loads, Slo.Statistic.MAX));
  }
}
