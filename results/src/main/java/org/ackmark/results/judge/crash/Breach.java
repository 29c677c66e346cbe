package org.ackmark.results.judge.crash;

import java.util.List;
import java.util.stream.Stream;

/**
 * One way in which a log broke its guarantee. {@link LossLabels} words it. Immutable.
 *
 * @param amount the worst loss, or the number of states for a kind that is no loss
 */
record Breach(Kind kind, long amount) {
  enum Kind {
    FAILED_CHECK,
    LATE_CHECK,
    /** Records were lost, although none may be. */
    RECORDS,
    NANOSECONDS,
    BYTES,
    HOLE,
    PHANTOM,
    CORRUPT,
    TORN,
    REFUSED_START,
    LATE_START
  }

  /** Returns all that an outcome shows; none if the log kept its guarantee. */
  static List<Breach> of(CrashedLog log, CrashClass crash, CrashOutcome outcome) {
    Stream<Breach> all =
        log.hasCheck()
            ? Stream.of(
                new Breach(Kind.FAILED_CHECK, outcome.failing() - outcome.lateStarts()),
                new Breach(Kind.LATE_CHECK, outcome.lateStarts()))
            : Stream.concat(losses(log.mayLose(crash), outcome), damage(outcome));
    return all.filter(it -> it.amount > 0).toList();
  }

  private static Stream<Breach> losses(LossBound allowed, CrashOutcome outcome) {
    if (outcome.lostNothing() || allowed.isNothing()) {
      return Stream.of(new Breach(Kind.RECORDS, outcome.lostRecords().max()));
    }
    long ns = outcome.lossWindowNs() == null ? 0 : outcome.lossWindowNs().max();
    long bytes = outcome.lostBytes().max();
    return Stream.of(
        new Breach(Kind.NANOSECONDS, ns > allowed.ns() ? ns : 0),
        new Breach(Kind.BYTES, bytes > allowed.bytes() ? bytes : 0));
  }

  private static Stream<Breach> damage(CrashOutcome outcome) {
    return Stream.of(
        new Breach(Kind.HOLE, outcome.holes()),
        new Breach(Kind.PHANTOM, outcome.phantoms()),
        new Breach(Kind.CORRUPT, outcome.wrongBytes() - outcome.tornTails()),
        new Breach(Kind.TORN, outcome.tornTails()),
        new Breach(Kind.REFUSED_START, outcome.refusedStarts() - outcome.lateStarts()),
        new Breach(Kind.LATE_START, outcome.lateStarts()));
  }
}
