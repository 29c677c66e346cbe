package org.ackmark.bench.process;

import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.Reason;
import org.openjdk.jmh.runner.RunnerException;

/**
 * Produces a one-line error message for a failed JMH benchmark. JMH throws a generic exception and
 * attaches the real cause as a suppressed exception, so this class extracts that cause. Has no side
 * effects.
 */
public final class ForkFailure {
  private ForkFailure() {}

  /** Returns why a trial failed, with or without JMH. */
  public static String of(Throwable t) {
    return t instanceof RunnerException ofJmh ? in(ofJmh) : sentence(t);
  }

  /** Returns the benchmark's exception, such as {@code no space left}, else JMH's. */
  public static String in(RunnerException e) {
    return Stream.iterate((Throwable) e, t -> t != null, Throwable::getCause)
        .flatMap(t -> Stream.of(t.getSuppressed()))
        .findFirst()
        .map(ForkFailure::sentence)
        .orElseGet(() -> sentence(Optional.ofNullable(e.getCause()).orElse(e)));
  }

  /** Returns the first line of the reason. */
  public static String sentence(Throwable t) {
    return Reason.of(t).lines().findFirst().orElse("").strip();
  }
}
