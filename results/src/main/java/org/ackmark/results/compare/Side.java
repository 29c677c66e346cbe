package org.ackmark.results.compare;

import java.util.List;

/**
 * Identifies the runs and commits on one side (base or candidate) of a performance comparison.
 *
 * @param name the name of the compared build, or a name chosen by the user
 * @param runs the names of its runs
 * @param commits the distinct commits that were measured; empty if unknown
 */
public record Side(String name, List<String> runs, List<String> commits) {
  public Side {
    runs = List.copyOf(runs);
    commits = List.copyOf(commits);
  }
}
