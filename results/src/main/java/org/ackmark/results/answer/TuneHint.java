package org.ackmark.results.answer;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.results.Run;
import org.ackmark.results.text.Shell;
import org.ackmark.results.tradeoff.Tradeoff;

/** Suggests a command of {@code tune} for the same disk, with an objective that a row can meet. */
final class TuneHint {
  /** Arrivals on a schedule queue up, so they need room below the peak rate and above its p99. */
  private static final int HEADROOM = 4;

  private TuneHint() {}

  /** Returns the command; empty unless the row has a p99 and survives a power loss. */
  static Optional<String> command(Run run, Tradeoff row) {
    if (row.p99Ns() == null || !row.loses().powerLoss().nothing()) {
      return Optional.empty();
    }
    long p99Ms =
        roundNumbers().filter(it -> it * 1e6 >= HEADROOM * row.p99Ns()).findFirst().orElseThrow();
    long rate = roundNumbers().takeWhile(it -> HEADROOM * it <= row.perSecond()).max().orElse(1);
    return Optional.of(
        "ackmark tune --slo 'p99<%sms' --rate %s/s --lose nothing%s"
            .formatted(
                p99Ms,
                rate < 1000 ? Long.toString(rate) : rate / 1000 + "k",
                directory(run.command()).map(" --dir "::concat).orElse("")));
  }

  private static LongStream roundNumbers() {
    return LongStream.iterate(1, it -> 10 * it)
        .limit(15)
        .flatMap(it -> LongStream.of(it, 2 * it, 5 * it));
  }

  /** A stored run has a placeholder in angle brackets instead of an absolute path. */
  private static Optional<String> directory(List<String> command) {
    return command.stream()
        .flatMap(
            word -> word.startsWith("--dir=") ? Stream.of(word.split("=", 2)) : Stream.of(word))
        .dropWhile(word -> !word.equals("--dir"))
        .skip(1)
        .findFirst()
        .map(path -> path.contains("<") ? "DIR" : Shell.word(path));
  }
}
