package org.ackmark.bench.quorum;

import org.ackmark.quorum.check.History;
import org.ackmark.quorum.check.Operation;
import org.ackmark.quorum.check.Staleness;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;

/** What a history needs to be called linearizable. Without it, any store would pass. */
enum HistoryEvidence implements Evidence {
  READ,
  READ_OF_A_WRITTEN_KEY,
  FAILOVER;

  /**
   * Returns the verdict on a history in which no violation was found.
   *
   * @param lacksFailover whether leader changes were requested, but none took place
   */
  static Verdict judged(History history, Staleness staleness, boolean lacksFailover, String tried) {
    String remedy = "record more operations, with enough replicas running";
    return Verdict.passIf(
        HistoryEvidence.class,
        needed ->
            switch (needed) {
              case READ -> Gap.unless(staleness.reads() > 0, "no read succeeded", remedy);
              case READ_OF_A_WRITTEN_KEY ->
                  Gap.unless(
                      staleness.visibleAfter(0).isPresent()
                          || history
                              .operations()
                              .anyMatch(it -> !it.isWrite() && it.value() != Operation.ABSENT),
                      "no key was read after it had been written",
                      remedy);
              case FAILOVER ->
                  Gap.unless(
                      !lacksFailover,
                      "the leader never changed",
                      "increase --operations, or use --leader-changes 0");
            },
        tried);
  }
}
