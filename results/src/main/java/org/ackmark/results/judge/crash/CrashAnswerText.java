package org.ackmark.results.judge.crash;

import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;

/** Words the pass or the failure of a whole crash test. Immutable. */
record CrashAnswerText(CrashResult result) {
  String passed() {
    List<String> logs = result.rows().stream().map(row -> row.log().variant()).distinct().toList();
    String crashes =
        result.rows().stream()
            .filter(CrashRow::hasVerdict)
            .map(CrashRow::crashClass)
            .distinct()
            .sorted()
            .map(CrashClass::label)
            .collect(Collectors.joining(", "));
    String states =
        "%s (%s) on %s"
            .formatted(
                Quantities.count(sum(CrashOutcome::statesDistinct), "crash state"),
                crashes,
                fileSystems());
    if (result.hasCheck()) {
      return "the check passed in all " + states;
    }
    Optional<String> known = LossLabels.knownFlaws(result.rows());
    if (known.isPresent()) {
      return "no new flaw showed in %s; %s".formatted(states, known.get());
    }
    long writes = result.counts(outcome -> outcome.acknowledgedRecords().max()).max().orElse(0);
    boolean uncut = result.rows().stream().noneMatch(row -> row.cutsPower() && row.hasVerdict());
    return "%s kept its guarantee in all %s, after up to %s%s"
        .formatted(
            logs.size() == 1 ? logs.getFirst() : "every log",
            states,
            Quantities.count(writes, "write"),
            uncut ? "; power loss not tested" : "");
  }

  private String fileSystems() {
    return Phrases.listed(
        "and",
        result.rows().stream()
            .filter(CrashRow::hasVerdict)
            .map(row ->
                row.crashClass() == CrashClass.SIMULATED ? "a simulated disk" : row.fileSystem())
            .distinct()
            .toList());
  }

  String failed() {
    if (result.hasCheck()) {
      return "the check failed in %s of %s"
          .formatted(
              Quantities.number(sum(CrashOutcome::failing)),
              Quantities.count(sum(CrashOutcome::checked), "crash state"));
    }
    return Stream.concat(
            result.rows().stream().filter(CrashRow::fails).map(row -> row.log().variant()),
            result.failures().stream().filter(FailingState::fails).map(FailingState::variant))
        .distinct()
        .collect(Collectors.joining(", ", "the guarantee was violated by ", ""));
  }

  private long sum(ToLongFunction<CrashOutcome> count) {
    return result.counts(count).sum();
  }
}
