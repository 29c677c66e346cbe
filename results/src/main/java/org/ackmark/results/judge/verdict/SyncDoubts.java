package org.ackmark.results.judge.verdict;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.model.Finding;
import org.ackmark.results.store.RunDirectory;

/**
 * What the doctor's findings say about the way of a sync to the device. A crash test uses a disk of
 * its own, so it says nothing about that. Immutable.
 *
 * @param dropped why syncs are known not to make data durable
 * @param unproven why syncs are not known to make data durable; present also if they are dropped
 */
public record SyncDoubts(Optional<Gap> dropped, Optional<Gap> unproven) {
  /** Syncs that were followed to a durable device. */
  public static final SyncDoubts NONE = new SyncDoubts(Optional.empty(), Optional.empty());

  public static SyncDoubts of(List<Finding> findings) {
    Optional<Gap> gap = DurableSyncs.gap(findings);
    return new SyncDoubts(
        gap.filter(_ -> DurableSyncs.of(findings) instanceof Verdict.Failed), gap);
  }

  /** Reads the findings of a stored run, which may have none. */
  public static SyncDoubts of(RunDirectory run) {
    return of(run.exists(RunDirectory.DOCTOR) ? run.findings() : List.of());
  }
}
