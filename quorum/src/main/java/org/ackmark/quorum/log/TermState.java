package org.ackmark.quorum.log;

import java.util.List;

/**
 * The persistent metadata of a replica: leader terms, restart count and any pending snapshot
 * installation. Immutable. {@link ReplicaStatus} describes {@code promised} and {@code adopted}.
 *
 * @param openings the number of times that the replica has been opened; log positions that it
 *     reported before the latest opening are no longer valid
 * @param installingLsn the LSN up to which a received snapshot must still replace the replica's
 *     records; 0 if no snapshot installation is pending
 * @param runs the LSN range of each term in the replica's log; the ranges may extend beyond the
 *     log's end
 */
record TermState(
    Term promised, Term adopted, long openings, long installingLsn, List<TermRun> runs) {
  static final TermState NEW = new TermState(Term.NONE, Term.NONE, 0, 0, List.of());

  TermState {
    runs = List.copyOf(runs);
  }

  TermState withPromised(Term value) {
    return new TermState(value, adopted, openings, installingLsn, runs);
  }

  TermState opened() {
    return new TermState(promised, adopted, openings + 1, installingLsn, runs);
  }

  TermState withRuns(List<TermRun> value) {
    return new TermState(promised, adopted, openings, installingLsn, value);
  }

  TermState withAdopted(Term value, List<TermRun> newRuns) {
    return new TermState(promised, value, openings, installingLsn, newRuns);
  }

  TermState installing(long lsn) {
    return new TermState(promised, adopted, openings, lsn, runs);
  }
}
