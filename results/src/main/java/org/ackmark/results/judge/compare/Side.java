package org.ackmark.results.judge.compare;

import java.util.List;
import org.ackmark.results.model.Phrases;

/**
 * Identifies the runs and commits on one side (base or candidate) of a performance comparison.
 *
 * @param name the name of the compared build, or a name chosen by the user
 * @param runs the names of its runs
 * @param commits the distinct commits that were measured; empty if unknown
 */
public record Side(String name, List<String> runs, List<String> commits) {
  private static final int MAX_NAMED = 3;

  public Side {
    runs = List.copyOf(runs);
    commits = List.copyOf(commits);
  }

  /** Returns the first few commits, with abbreviated hashes. */
  public String builds() {
    return Phrases.first(
        MAX_NAMED,
        ", ",
        commits.stream().map(it -> it.replaceFirst("^([0-9a-f]{12})[0-9a-f]{28}", "$1")).toList());
  }
}
