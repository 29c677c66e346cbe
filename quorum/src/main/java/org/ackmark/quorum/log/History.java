package org.ackmark.quorum.log;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Describes a replica's log by its last LSN and by the leader term in which each range of LSNs was
 * written. If two logs have the same term at some LSN, they hold identical records up to that LSN.
 * So two logs agree up to the highest LSN at which both have the same term (the log matching
 * property of Ongaro and Ousterhout). The terms of records that were discarded from the start of
 * the log may be unknown. Immutable.
 *
 * @param runs the LSN range of each term, in ascending order; ranges that would begin after the end
 *     of the log are removed
 * @param lastLsn LSN of the last record
 */
record History(List<TermRun> runs, long lastLsn) {
  static final History EMPTY = new History(List.of(), 0);

  History {
    runs = runs.stream().filter(run -> run.firstLsn() <= lastLsn).toList();
  }

  /** The lowest LSN whose term is known; {@code lastLsn + 1} when there is none. */
  long knownFromLsn() {
    return runs.isEmpty() ? lastLsn + 1 : runs.getFirst().firstLsn();
  }

  /** The last LSN up to which both logs agree; empty when that is below the known terms. */
  OptionalLong agreesUpTo(History leaders) {
    for (int i = runs.size() - 1; i >= 0; i--) {
      for (int j = leaders.runs.size() - 1; j >= 0; j--) {
        if (runs.get(i).term().equals(leaders.runs.get(j).term())) {
          return OptionalLong.of(Math.min(endOf(i), leaders.endOf(j)));
        }
      }
    }
    boolean known = knownFromLsn() <= 1 && leaders.knownFromLsn() <= 1;
    return known ? OptionalLong.of(0) : OptionalLong.empty();
  }

  private long endOf(int run) {
    return run + 1 < runs.size() ? runs.get(run + 1).firstLsn() - 1 : lastLsn;
  }

  History upTo(long lsn) {
    return new History(runs, Math.min(lsn, lastLsn));
  }

  /** Like {@link #trimmed}, but keeps up to {@code more} earlier runs. */
  static List<TermRun> remembered(List<TermRun> runs, long firstLsn, int more) {
    return runs.subList(
        Math.max(0, runs.size() - trimmed(runs, firstLsn).size() - more), runs.size());
  }

  /** Returns the runs of a log that holds this history and continues in {@code term}. */
  List<TermRun> continuedIn(Term term) {
    List<TermRun> all = new ArrayList<>(runs);
    all.add(new TermRun(term, lastLsn + 1));
    return List.copyOf(all);
  }

  /** Drops the terms that a log beginning with {@code firstLsn} no longer needs. */
  static List<TermRun> trimmed(List<TermRun> runs, long firstLsn) {
    int from = 0;
    while (from + 1 < runs.size() && runs.get(from + 1).firstLsn() < firstLsn) {
      from++;
    }
    return runs.subList(from, runs.size());
  }

  /**
   * Returns the runs of a log that takes over the history {@code leaders}. For records below the
   * first one whose term the leader knows, the log keeps its own runs.
   */
  static List<TermRun> merged(List<TermRun> own, List<TermRun> leaders) {
    if (leaders.isEmpty()) {
      return leaders;
    }
    long knownFromLsn = leaders.getFirst().firstLsn();
    List<TermRun> all = new ArrayList<>();
    own.stream().filter(run -> run.firstLsn() < knownFromLsn).forEach(all::add);
    all.addAll(leaders);
    return List.copyOf(all);
  }
}
