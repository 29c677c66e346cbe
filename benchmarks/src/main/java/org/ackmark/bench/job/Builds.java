package org.ackmark.bench.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.BuildTrees;
import org.ackmark.bench.process.Repository;
import org.ackmark.bench.process.ToolException;
import org.ackmark.results.model.Phrases;

/**
 * Builds the sides of a comparison in new directories beside each other, so that they differ only
 * in the change. Neither has a product of an earlier build. The methods block, and throw a {@link
 * UsageException} if a build fails.
 */
record Builds(Settings settings, Candidate checkout, BuildTrees trees) {
  private static final int MAX_NAMED = 3;

  /** Builds the checkout with its uncommitted changes, and returns the project's directory. */
  Path candidate() throws IOException, InterruptedException {
    Path directory = settings.runner().directory().toRealPath();
    if (checkout.repository().isPresent()) {
      noteUntracked();
      directory = projectIn(trees.copy(checkout.git()));
    }
    return built("the candidate", directory);
  }

  /** Builds a commit, and returns the project's directory. */
  Path base(String commit) throws IOException, InterruptedException {
    fetchSubmodules(checkout.git(), commit);
    return built(
        "the base %.12s".formatted(commit), projectIn(trees.checkOut(checkout.git(), commit)));
  }

  private Path built(String name, Path directory) throws IOException, InterruptedException {
    if (!Files.isDirectory(directory)) {
      throw new UsageException(name + " does not have the directory in which the job runs");
    }
    trees.build(name, settings.build(), directory);
    return directory;
  }

  private Path projectIn(Path tree) throws IOException {
    return tree.resolve(
        checkout.git().top().relativize(settings.runner().directory().toRealPath()));
  }

  /** A shallow checkout has only the candidate's commit of each submodule. */
  private void fetchSubmodules(Repository repository, String commit) throws IOException {
    for (Repository.Submodule module : repository.submodules(commit)) {
      if (module.isCheckedOut()) {
        if (module.repository().find(module.commit()).isEmpty()) {
          try {
            new Remote(module.repository(), "origin", settings.runner()).fetch(module.commit());
          } catch (ToolException _) {
            return; // checking it out names the commit that is missing
          }
        }
        fetchSubmodules(module.repository(), module.commit());
      }
    }
  }

  private void noteUntracked() throws IOException {
    Path top = checkout.git().top();
    Path out = settings.out().toRealPath();
    List<String> files =
        checkout
            .git()
            .paths(
                "ls-files",
                "-z",
                "--others",
                "--exclude-standard",
                "--directory",
                "--no-empty-directory")
            .stream()
            .filter(it -> !top.resolve(it).startsWith(out))
            .toList();
    if (!files.isEmpty()) {
      settings
          .runner()
          .say(
              "only files that Git tracks are built, and not "
                  + Phrases.first(MAX_NAMED, ", ", files));
    }
  }
}
