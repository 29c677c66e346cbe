package org.ackmark.bench.crash.mutant;

import java.util.Optional;
import org.ackmark.bench.crash.simulated.SeededLifetimes;
import org.ackmark.bench.crash.simulated.SeededLifetimes.Caught;
import org.ackmark.wal.Variant;

/**
 * The result of a log's trial, as a line of output of the JVM that ran it.
 *
 * @param mutant its name, or {@link #UNCHANGED}
 * @param variant the log's label
 * @param by the event that it did not survive; empty if it survived
 * @param how the failure
 * @param seed seed of the lifetime that showed it; empty if none did
 * @param tookMs time of all its lifetimes
 */
record Verdict(String mutant, String variant, String by, String how, String seed, long tookMs) {
  static final String UNCHANGED = "unchanged";

  private static final String MARK = "verdict:";

  static Verdict of(String mutant, Variant variant, Optional<Caught> caught, long tookNs) {
    return new Verdict(
        mutant,
        variant.label(),
        caught.map(Caught::by).orElse(""),
        caught.map(c -> String.valueOf(c.how()).lines().findFirst().orElse("")).orElse(""),
        caught.map(c -> "" + c.seed()).orElse(""),
        tookNs / 1_000_000);
  }

  void print() {
    System.out.println(String.join("\t", MARK, mutant, variant, by, how, seed, "" + tookMs));
  }

  /** Parses a line from {@link #print}; empty for any other line. */
  static Optional<Verdict> parse(String line) {
    String[] fields = line.split("\t", -1);
    return fields.length == 7 && fields[0].equals(MARK)
        ? Optional.of(
            new Verdict(
                fields[1], fields[2], fields[3], fields[4], fields[5], Long.parseLong(fields[6])))
        : Optional.empty();
  }

  /** Returns whether a crash revealed the bug. A log that fails by itself would fail any test. */
  boolean caught() {
    return !by.isEmpty() && !by.equals(SeededLifetimes.BY_ITSELF);
  }
}
