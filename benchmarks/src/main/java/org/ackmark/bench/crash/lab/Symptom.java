package org.ackmark.bench.crash.lab;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.results.store.json.Redactor;

/**
 * How one crash state of a third-party log failed, as a name such as {@code
 * power:lost-commits/callback}. Users commit these names, so they must not change, and hold nothing
 * that differs between two tests.
 *
 * @param kind the test and what went wrong
 * @param circumstances all that hold for this state, the most telling first
 */
public record Symptom(String kind, List<String> circumstances) {
  private static final Redactor PRIVATE = Redactor.ofMessages().hidingWordsOf(List.of(), List.of());

  private static final int ERROR_WORDS = 6;
  private static final String FAULTS =
      "missing-records|timeout|phantom-record|corrupt-record|torn-tail|error";

  /** Matches every name that a group can have. */
  static final Pattern NAME =
      Pattern.compile(
          "(kill|power|restart):(%s|error/[a-z-]*|next-commit(/(%1$s))?|lost-commits(/(%s))?)"
              .formatted(
                  FAULTS, "first-record|removal|large-record|callback|roll|reopened|newest"));

  /**
   * Returns the symptom of a state that broke the guarantee; {@code ofLoss} is asked only if
   * commits are missing.
   */
  public static Symptom of(String test, StateVerdict verdict, Supplier<List<String>> ofLoss) {
    RecoveryFinding found = verdict.found();
    if (found.valid() || (found.fault() == ContentFault.HOLE && found.nextLsn() != null)) {
      Stream<String> first =
          Stream.of("first-record").filter(_ -> found.lsn() == 0 && verdict.loss().records() == 1);
      return new Symptom(
          test + ":lost-commits", Stream.concat(first, ofLoss.get().stream()).toList());
    }
    String what =
        switch (found.fault()) {
          case NONE, HOLE -> "missing-records";
          case REFUSED ->
              "error/" + words(Objects.requireNonNullElse(found.error(), found.detail()));
          case LATE -> "timeout";
          case PHANTOM -> "phantom-record";
          case WRONG_BYTES -> "corrupt-record";
          case TORN_TAIL -> "torn-tail";
        };
    return found.isOfNextCommit()
        ? new Symptom(test + ":next-commit", List.of(what.replaceFirst("/.*", "")))
        : new Symptom(test + ":" + what, List.of());
  }

  /** Leaves out paths, numbers, and the words that results must not hold. */
  private static String words(String error) {
    return Stream.of(PRIVATE.redact(error).toLowerCase(Locale.ROOT).split("\\s+"))
        .filter(word -> !word.matches(".*([0-9/]|<private>|<secret>).*"))
        .map(word -> word.replaceAll(".*\\.(?=[a-z])|[^a-z]", ""))
        .filter(word -> !word.isEmpty())
        .limit(ERROR_WORDS)
        .collect(Collectors.joining("-"));
  }

  /** Returns the names of all groups to which the state can belong, the narrowest first. */
  List<String> names() {
    return Stream.concat(
            circumstances.stream().map(it -> kind + "/" + it),
            Stream.of(kind, kind.replaceFirst("/.*", "")))
        .toList();
  }
}
