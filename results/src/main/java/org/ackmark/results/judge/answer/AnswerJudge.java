package org.ackmark.results.judge.answer;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.RunStatus;

/**
 * Decides whether the evidence of a run is enough to recommend its fastest logs. Immutable.
 *
 * @param onHosts whether the logs have followers on other hosts, whose syncs count too
 */
record AnswerJudge(RunStatus status, SyncDoubts syncs, boolean onHosts) {
  private enum Needed implements Evidence {
    DURABLE_SYNCS,
    FINISHED_RUN,
    TEST
  }

  static AnswerJudge of(RunStatus status, List<Finding> findings) {
    return new AnswerJudge(
        status, SyncDoubts.of(findings), findings.stream().anyMatch(it -> it.node() != null));
  }

  /** Returns the answer to a need that no row meets. */
  Answer none(String need, boolean needsSyncs) {
    return onDisk(new Answer(need, "no log with this guarantee has reliable results."), needsSyncs);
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
    return onDisk(new Answer(need, picks, remark, verdict), needsSyncs);
  }

  /** Returns the answer, unless this disk drops the syncs that it needs. */
  private Answer onDisk(Answer answer, boolean needsSyncs) {
    if (!needsSyncs || syncs.dropped().isEmpty()) {
      return answer;
    }
    String remark =
        onHosts
            ? "no setting can guarantee that on these hosts."
            : "no log can guarantee that in this directory.";
    String loss =
        onHosts
            ? "When the power fails, a replica loses writes that it has acknowledged: "
            : "When the power fails, every log loses acknowledged writes here: ";
    Verdict failed = new Verdict.Failed(loss + syncs.dropped().get().text());
    return new Answer(answer.need(), List.of(), remark, failed);
  }
}
