package org.ackmark.bench.job;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Repository;

/**
 * The checkout that a job was started in. Immutable.
 *
 * @param repository empty outside of Git, or before the first commit
 * @param commit empty in the same cases
 * @param branch empty if it is not known, and for a pull request
 */
record Candidate(
    Optional<Repository> repository, String commit, String branch, List<String> mainBranches) {
  /** For a pull request, some systems name the target branch, and others the branch of a fork. */
  private static final String OF_A_PULL_REQUEST =
      "(?i)\\w+_(PULL_REQUEST|MERGE_REQUEST_IID|PR_ID|PULLREQUESTID)|CHANGE_ID|GITHUB_HEAD_REF";

  private static final List<String> NAMING_THE_BRANCH =
      List.of(
          "GITHUB_REF_NAME",
          "CI_COMMIT_REF_NAME",
          "BUILDKITE_BRANCH",
          "BRANCH_NAME",
          "GIT_BRANCH",
          "CIRCLE_BRANCH",
          "BITBUCKET_BRANCH",
          "BUILD_SOURCEBRANCH");

  static Candidate of(Settings settings) {
    Runner runner = settings.runner();
    Optional<Repository> repository = Repository.holding(runner.directory());
    String commit = repository.flatMap(it -> it.find("HEAD")).orElse("");
    String branch =
        runner.variable("ACKMARK_BRANCH").or(() -> branch(runner, repository, commit)).orElse("");
    return new Candidate(
        repository.filter(_ -> !commit.isEmpty()), commit, branch, settings.mainBranches());
  }

  private static Optional<String> branch(
      Runner runner, Optional<Repository> repository, String commit) {
    if (runner.environment().keySet().stream()
        .filter(name -> name.matches(OF_A_PULL_REQUEST))
        .flatMap(name -> runner.variable(name).stream())
        .anyMatch(value -> !value.equalsIgnoreCase("false"))) {
      return Optional.empty();
    }
    // The variables describe the job, which may have checked out something else.
    String started =
        runner.variable("GITHUB_SHA").or(() -> runner.variable("CI_COMMIT_SHA")).orElse(commit);
    return NAMING_THE_BRANCH.stream()
        .filter(_ -> started.equals(commit))
        .flatMap(name -> runner.variable(name).stream())
        .findFirst()
        .or(() -> repository.flatMap(it -> it.ask("symbolic-ref", "--quiet", "HEAD")))
        .map(name -> name.replaceFirst("^(refs/heads/|(refs/remotes/)?origin/)", ""));
  }

  /** Returns the repository, or throws a {@link UsageException} if there is none. */
  Repository git() {
    return repository.orElseThrow(() ->
        new UsageException(
            "git finds no commit in this directory; install git, and start the job in a clone"));
  }

  /** Returns why this is not known to be the main branch; empty if it is. */
  Optional<String> whyNotMain() {
    if (branch.isEmpty()) {
      return Optional.of("its branch is unknown; name it in ACKMARK_BRANCH");
    }
    return Optional.of("its branch " + branch + " is not MAIN_BRANCH")
        .filter(_ -> !mainBranches.contains(branch));
  }

  /** Throws a {@link UsageException} that begins with these words, unless it is the main branch. */
  void requireMain(String otherwise) {
    whyNotMain()
        .ifPresent(why -> {
          throw new UsageException(otherwise + ", because " + why);
        });
  }

  /** Returns the time of the commit in seconds since 1970; empty if there is none. */
  Optional<Long> time() {
    return repository
        .flatMap(it -> it.ask("log", "-1", "--no-show-signature", "--format=%ct"))
        .map(Long::valueOf);
  }
}
