package org.ackmark.results.answer;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.RunStatus;
import org.ackmark.results.verdict.Evidence;
import org.ackmark.results.verdict.Gap;
import org.ackmark.results.verdict.SyncDoubts;
import org.ackmark.results.verdict.Verdict;

/** Decides whether the evidence of a run is enough to recommend its fastest logs. Immutable. */
record AnswerJudge(RunStatus status, SyncDoubts syncs) {
  private enum Needed implements Evidence {
    DURABLE_SYNCS,
    FINISHED_RUN,
    TEST
  }

  /**
   * Returns an answer. It names no log if the need is known to be unmet on this disk.
   *
   * @param needsSyncs whether the need can only be met if syncs reach a durable device
   * @param untested the test that the picks lack; empty if they have it
   */
  Answer answer(
      String need,
      List<Answer.Pick> picks,
      String remark,
      boolean needsSyncs,
      Optional<Gap> untested) {
    Verdict verdict =
        Verdict.passIf(
            Needed.class,
            needed ->
                switch (needed) {
                  case DURABLE_SYNCS -> syncs.unproven().filter(_ -> needsSyncs);
                  case FINISHED_RUN ->
                      Gap.unless(
                          status != RunStatus.INTERRUPTED,
                          "the run did not finish",
                          "continue it with --resume");
                  case TEST -> untested;
                },
            "the logs were measured and tested");
    return needsSyncs && syncs.dropped().isPresent()
        ? new Answer(
            need,
            List.of(),
            "no log can guarantee that in this directory.",
            new Verdict.Failed(
                "When the power fails, every log loses acknowledged writes here: "
                    + verdict.sentence()))
        : new Answer(need, picks, remark, verdict);
  }
}
