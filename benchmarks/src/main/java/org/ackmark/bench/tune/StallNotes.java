package org.ackmark.bench.tune;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.objective.Interference;
import org.ackmark.bench.objective.Slo;
import org.ackmark.results.Quantities;

/** Words the loads in which a verified setting missed its objective. Pure. */
record StallNotes(VerifiedSetting setting) {
  /** Returns a sentence for each kind of miss that the figures of the answer do not show. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    List<SettingLoad> counted = misses(setting.blocks());
    if (!counted.isEmpty() && counted.size() < setting.blocks().size()) {
      notes.add(
          "Taken alone, %s of %s blocks missed the objective: %s."
              .formatted(counted.size(), setting.blocks().size(), worst(counted)));
    }
    List<SettingLoad> leftOut = misses(setting.leftOut());
    if (!leftOut.isEmpty()) {
      notes.add(
          "It missed the objective in %s: %s."
              .formatted(Quantities.count(leftOut.size(), "disturbed block"), worst(leftOut)));
    }
    if (!setting.sharedStalls().isEmpty()) {
      notes.add(
          "A stall hit another setting or rate, and might as well have hit this one: %s."
              .formatted(worst(setting.sharedStalls())));
    }
    return notes;
  }

  /** Returns why the result is inconclusive, and what is confirmed; empty if no stall decided. */
  Optional<String> openAnswer() {
    return interference()
        .or(() ->
            Optional.of("More blocks can't undo a stall: try again when the machine is quiet.")
                .filter(_ -> setting.isBroken()))
        .map(why -> why + " " + confirmed());
  }

  private Optional<String> interference() {
    List<SettingLoad> all =
        Stream.concat(setting.loads().stream(), setting.sharedStalls().stream()).toList();
    List<SettingLoad> misses = misses(all);
    long paused = count(misses, Interference.PAUSES);
    long compiling = count(misses, Interference.COMPILER);
    if (misses.isEmpty() || 2 * (paused + compiling) < misses.size()) {
      return Optional.empty();
    }
    return Optional.of(
        paused >= compiling
            ? "Pauses of this machine decide, not the setting: they made %s of %s loads miss."
                    .formatted(paused, all.size())
                + " Try dedicated processors."
            : "The JIT compiler may decide: %s of %s loads missed while it worked."
                    .formatted(compiling, all.size())
                + " Try again, or on more processors.");
  }

  private String confirmed() {
    List<Slo> confirmed = ConfirmedBounds.of(setting);
    String rate = Quantities.number(setting.finalist().ratePerSecond());
    return confirmed.isEmpty()
        ? "Too few undisturbed blocks held %s/s to confirm another objective.".formatted(rate)
        : confirmed.stream()
            .map(slo -> "--slo '" + slo + "'")
            .collect(Collectors.joining(" and ", "The blocks confirm ", " at " + rate + "/s."));
  }

  private List<SettingLoad> misses(List<SettingLoad> loads) {
    return loads.stream()
        .filter(load -> !load.held() || setting.terms().anyMatch(load::misses))
        .toList();
  }

  private static long count(List<SettingLoad> loads, Interference cause) {
    return loads.stream().filter(load -> load.interference() == cause).count();
  }

  private static String worst(List<SettingLoad> loads) {
    return Tails.measured(loads).isEmpty()
        ? loads.getFirst().problem()
        : "the slowest commit took " + Quantities.time(Tails.ns(loads, Slo.Statistic.MAX));
  }
}
