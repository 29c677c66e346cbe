package org.ackmark.bench.job;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Repository;
import org.ackmark.bench.process.ToolException;
import org.ackmark.results.store.json.Redactor;

/**
 * Another repository, which is reached with the credentials of the checkout. Git's own messages go
 * only to the job's log, because an address may hold a token. The methods block.
 *
 * @param address a name or an address
 */
record Remote(Repository repository, String address, Runner runner) {
  /** The pauses between three tries. */
  private static final int[] PAUSES = {5, 30};

  /**
   * Returns the remote that holds a branch of the job's own.
   *
   * @throws UsageException if the job must not write to that branch
   */
  static Remote holding(String branch, Settings settings, Candidate candidate) {
    if (branch.equals(candidate.branch())
        || candidate.mainBranches().contains(branch)
        || settings.acceptedBranch().equals(settings.baselineBranch())) {
      throw new UsageException("BASELINE_BRANCH and ACCEPTED_BRANCH must be branches of their own");
    }
    if (candidate.git().ask("check-ref-format", "refs/heads/" + branch).isEmpty()) {
      throw new UsageException(
          "Git allows no branch '%s'; change LOG or the variable that names it".formatted(branch));
    }
    return new Remote(candidate.git(), settings.remote(), settings.runner());
  }

  /**
   * Fetches a branch, and returns its commit; empty if there is no such branch.
   *
   * @throws JobFailure if three tries fail
   */
  Optional<String> tip(String branch) throws InterruptedException {
    for (int tries = 0; ; tries++) {
      try {
        return fetched(branch);
      } catch (IOException _) {
        if (tries == PAUSES.length) {
          throw JobFailure.of(
              "the branch %s can't be fetched; check BASELINE_REMOTE".formatted(branch));
        }
        Thread.sleep(runner.pause().multipliedBy(PAUSES[tries]));
      }
    }
  }

  /** Like {@link #tip}, but tries only once. */
  Optional<String> fetched(String branch) throws IOException {
    String ref = "refs/heads/" + branch;
    Optional<String> tip =
        git(List.of("ls-remote", "--", address, ref))
            .lines()
            .filter(line -> line.endsWith("\t" + ref))
            .map(line -> line.split("\t", 2)[0])
            .findFirst();
    if (tip.isPresent()) {
      fetch(tip.get());
    }
    return tip;
  }

  /** Fetches a commit. A shallow clone stays small, a full one stays full, and neither shrinks. */
  void fetch(String commit) throws IOException {
    if (!repository.reaches(commit)) {
      fetch(repository.isShallow() ? "--depth=1" : "--no-tags", List.of(commit));
    }
  }

  /** Fetches commits with an option that says how much of their history. */
  void fetch(String depth, List<String> commits) throws IOException {
    List<String> words = new ArrayList<>(List.of("fetch", "--quiet", "--no-tags", "--refmap="));
    words.addAll(List.of("--no-recurse-submodules", depth, "--", address));
    words.addAll(commits);
    git(words);
  }

  /**
   * Moves a branch, unless another job has moved it first, and returns whether that worked.
   *
   * @param from the commit that the branch must still have; empty if it must not exist
   */
  boolean push(String branch, Optional<String> from, String commit) {
    String ref = "refs/heads/" + branch;
    String lease = "--force-with-lease=" + ref + ":" + from.orElse("");
    try {
      git(
          List.of(
              "push",
              "--quiet",
              "--no-verify",
              "--no-follow-tags",
              "--no-recurse-submodules",
              lease,
              "--",
              address,
              commit + ":" + ref));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private String git(List<String> words) throws IOException {
    try {
      return repository.tool(words).runAsIo();
    } catch (ToolException e) {
      runner.terminal().err().print(Redactor.ofMessages().redact(e.output()));
      throw e;
    }
  }
}
