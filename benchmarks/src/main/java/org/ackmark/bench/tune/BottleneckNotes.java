package org.ackmark.bench.tune;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Observation;

/**
 * Writes explanatory notes for the result of {@code ackmark tune}. The notes name the bottleneck of
 * the best log configuration, and report whether the machine stalled during other load tests.
 */
final class BottleneckNotes {
  private BottleneckNotes() {}

  /** Returns the notes for the blocks of the best setting, among all loads of the run. */
  static List<String> of(List<LoadTestResult> blocks, List<Observation> all) {
    List<String> notes = new ArrayList<>();
    Optional<Limit> limit =
        Limit.mostCommon(blocks.stream().map(block -> all.get(block.number())).toList());
    limit.filter(each -> each.cause() != Cause.NONE).ifPresent(each -> notes.add(note(each)));
    long stalled = all.stream().map(Observation::limit).filter(BottleneckNotes::isStall).count();
    if (stalled > 1 && !isStall(limit.orElse(null))) {
      notes.add(
          "This machine stalls under load: pauses dominated the p99 latency in %s of %s load tests."
              .formatted(stalled, all.size()));
    }
    return notes;
  }

  /** Replaces the usual advice on the warm-up, for which {@code tune} has no setting. */
  private static String note(Limit limit) {
    if (limit.cause() != Cause.COMPILER) {
      return limit.paragraph();
    }
    String advice = "To measure again, run ackmark load with --tuned and a longer --warm-up.";
    return new Limit(limit.cause(), limit.evidence(), advice, limit.host()).paragraph();
  }

  private static boolean isStall(Limit limit) {
    return limit != null
        && (limit.cause() == Cause.PAUSED_MACHINE || limit.cause() == Cause.CPU_QUOTA);
  }
}
