package org.ackmark.bench.tune;

import org.ackmark.bench.objective.CrashKind;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Quantities;

/** What {@code tune} needs to recommend a setting whose load tests have not failed. */
enum TuneEvidence implements Evidence {
  LOAD_TESTS,
  LARGEST_SIZE,
  CRASH_TEST,
  DURABLE_SYNCS;

  static Verdict judged(
      VerifiedSetting best, Requirement asked, CrashTests tests, SyncDoubts syncs) {
    return Verdict.passIf(
        TuneEvidence.class,
        needed ->
            switch (needed) {
              case LOAD_TESTS ->
                  Gap.unless(
                      best.outcome() == Outcome.MET,
                      "the load tests did not confirm the objective",
                      "increase --time");
              case LARGEST_SIZE -> Gap.ofAll(best.loads(), LoadTestResult::unsentSize);
              case CRASH_TEST ->
                  tests
                      .missing(best.candidate(), asked.crash())
                      .filter(_ -> asked.maxLoss().isLimited());
              case DURABLE_SYNCS -> syncs.unproven().filter(_ -> needsSyncs(asked));
            },
        "the objective was met in " + Quantities.count(best.blocks().size(), "block"));
  }

  /** Returns whether a requirement can only be met if syncs reach a durable device. */
  static boolean needsSyncs(Requirement asked) {
    return asked.crash() == CrashKind.POWER
        && !asked.maxLoss().equals(LossBound.ANYTHING)
        && asked.replicas().filter(it -> it.each().allMatch(ReplicaTerms::leavesACopy)).isEmpty();
  }
}
