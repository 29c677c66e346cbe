package org.ackmark.quorum.log;

import java.util.List;

/**
 * The persistent metadata of a replica: leader terms, restart count and any pending snapshot
 * installation. Immutable. {@link ReplicaStatus} describes {@code promised} and {@code adopted}.
 *
 * @param openings number of openings of the replica; reports of its log from earlier openings no
 *     longer count
 * @param installingLsn a snapshot that the replica holds must replace its records up to this LSN; 0
 *     when there is nothing to do
 * @param runs the terms in which its log was written; may extend beyond the log's end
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
