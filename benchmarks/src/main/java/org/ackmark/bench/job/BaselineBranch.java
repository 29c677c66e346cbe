package org.ackmark.bench.job;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.Repository;

/**
 * The branch that keeps results for a runner that keeps nothing, with a directory for each log. Git
 * works on a temporary copy, and touches neither the files nor the index of the checkout. Not
 * thread-safe.
 */
final class BaselineBranch implements Closeable {
  private static final int MAX_PUSHES = 8;
  private static final List<String> PLAIN_FILES =
      List.of("core.autocrlf=false", "core.sparseCheckout=false", "core.splitIndex=false");
  private static final List<String> AUTHOR =
      List.of("user.name=ackmark-ci", "user.email=ackmark-ci@localhost");

  private final Settings settings;
  private final Candidate candidate;
  private final String name;
  private final Remote remote;
  private final Path copy;
  private Optional<String> tip = Optional.empty();

  /** Changes the files of a log. */
  interface Change {
    void apply(Path directory) throws IOException, InterruptedException;
  }

  BaselineBranch(String name, Settings settings, Candidate candidate, Path temporary)
      throws IOException {
    this.settings = settings;
    this.candidate = candidate;
    this.name = name;
    this.remote = Remote.holding(name, settings, candidate);
    this.copy = Files.createTempDirectory(temporary, "ackmark-baselines-");
  }

  String name() {
    return name;
  }

  /** Returns the log's directory in a fresh copy of the branch. Neither need exist. */
  Path fetch() throws IOException, InterruptedException {
    tip = remote.tip(name);
    Files.deleteIfExists(copy.resolve("index"));
    DirectoryTrees.delete(files());
    Files.createDirectory(files());
    if (tip.isPresent()) {
      git("read-tree", tip.get());
      git("checkout-index", "--all");
    }
    return files().resolve(settings.name());
  }

  /**
   * Applies a change and pushes it. If another job has pushed first, the change is applied again to
   * that job's files, so nothing is ever merged or overwritten.
   *
   * @throws JobFailure if no push succeeds
   */
  void update(String why, Change change) throws IOException, InterruptedException {
    for (int pushes = 1; pushes <= MAX_PUSHES; pushes++) {
      change.apply(fetch());
      git("add", "--all", "--force", ".");
      String tree = git("write-tree");
      if (tip.isPresent() && tree.equals(git("rev-parse", tip.get() + "^{tree}"))) {
        return;
      }
      String message = "%s: %s at %.12s".formatted(settings.name(), why, candidate.commit());
      List<String> commit = new ArrayList<>(List.of("commit-tree", "--no-gpg-sign", "-m", message));
      tip.ifPresent(it -> commit.addAll(List.of("-p", it)));
      commit.add(tree);
      if (remote.push(name, tip, git(commit.toArray(String[]::new)))) {
        return;
      }
      Thread.sleep(settings.runner().pause().multipliedBy(pushes));
    }
    throw JobFailure.of(
        "the baseline can't be pushed to %s; allow the job to push to that branch".formatted(name));
  }

  private Path files() {
    return copy.resolve("files");
  }

  private String git(String... words) throws IOException {
    Repository repository = remote.repository();
    List<String> all = new ArrayList<>(List.of("-C", files().toString(), "--work-tree=."));
    all.add("--git-dir=" + repository.top().resolve(".git"));
    Stream.concat(PLAIN_FILES.stream(), AUTHOR.stream())
        .forEach(it -> all.addAll(List.of("-c", it)));
    all.addAll(List.of(words));
    Map<String, String> index = Map.of("GIT_INDEX_FILE", copy.resolve("index").toString());
    String output = repository.tool(all).with(index).runAsIo();
    return output.lines().reduce("", (_, last) -> last); // warnings come first
  }

  @Override
  public void close() throws IOException {
    DirectoryTrees.delete(copy);
  }
}
