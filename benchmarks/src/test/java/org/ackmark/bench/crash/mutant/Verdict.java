package org.ackmark.bench.crash.mutant;

import java.util.Optional;
import org.ackmark.bench.crash.simulated.SeededLives;
import org.ackmark.bench.crash.simulated.SeededLives.Caught;
import org.ackmark.wal.Variant;

/**
 * What became of a log in its trial, as a line from the JVM that held it.
 *
 * @param mutant its name, or {@link #SOUND}
 * @param variant the log's label
 * @param by what it did not survive; empty when it survived
 * @param how what was wrong then
 * @param seed of the life that showed it; empty when none did
 * @param tookMs of all its lives
 */
record Verdict(String mutant, String variant, String by, String how, String seed, long tookMs) {
  static final String SOUND = "sound";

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

  /** Reads what {@link #print} wrote; empty for any other line. */
  static Optional<Verdict> parse(String line) {
    String[] fields = line.split("\t", -1);
    return fields.length == 7 && fields[0].equals(MARK)
        ? Optional.of(
            new Verdict(
                fields[1], fields[2], fields[3], fields[4], fields[5], Long.parseLong(fields[6])))
        : Optional.empty();
  }

  /** Whether a crash has shown a bug: one that fails by itself shows in any test. */
  boolean caught() {
    return !by.isEmpty() && !by.equals(SeededLives.BY_ITSELF);
  }
}
