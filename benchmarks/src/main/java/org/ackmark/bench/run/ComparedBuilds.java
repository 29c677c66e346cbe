package org.ackmark.bench.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.command.ThirdPartyLogOptions;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.BuildTrees;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.Plugin;
import org.ackmark.bench.process.PluginLoader;
import org.ackmark.bench.process.Repository;
import org.ackmark.bench.subject.Logs;
import org.ackmark.results.model.Run;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Variant;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;

/**
 * Finds or makes the two builds of a user's log that {@code --against} and {@code --build} name.
 *
 * @param against a jar, a directory, a Git reference or {@code A..B}; null if not given
 * @param command the build command; null if not given
 */
record ComparedBuilds(String against, String command, ThirdPartyLogOptions logs) {
  private static final String RANGE = "..";
  private static final String WORKING_TREE = "the working tree";

  /**
   * Returns the builds, and loads the candidate's logs; empty if {@code --against} names none.
   * Blocks while it builds.
   *
   * @throws UsageException if a build does not exist, fails, or can't be loaded
   */
  Optional<LogBuilds> made(BuildTrees trees) throws IOException, InterruptedException {
    if (command != null) {
      return Optional.of(ofCommits(references(), trees));
    }
    return against != null && isLog(Path.of(against))
        ? Optional.of(ofPaths(Path.of(against)))
        : Optional.empty();
  }

  /** Checks the references but builds nothing, so placeholders stand for the logs. */
  LogBuilds planned(List<String> variants) {
    References references = references();
    List<String> named =
        Stream.concat(logs.names().stream(), variants.stream())
            .filter(name -> Variant.labelled(name).isEmpty())
            .distinct()
            .toList();
    List<String> names = named.isEmpty() ? List.of("your-log") : named;
    List<LogProvider> unbuilt = names.stream().<LogProvider>map(Unbuilt::new).toList();
    return new LogBuilds(
        new LogBuild(references.base.name, null, List.of(), unbuilt),
        new LogBuild(WORKING_TREE, null, List.of(), unbuilt),
        names);
  }

  /**
   * Checks a run in which {@code --against} names a build of Ackmark, and which measures a plugin.
   *
   * @throws UsageException if the user may have meant a commit of the plugin
   */
  void requireMeantAckmark(String log) {
    if (!against.endsWith(".jar")
        && Repository.current().filter(Repository::isAckmarks).isEmpty()) {
      throw new UsageException(
          Files.isDirectory(Path.of(against))
              ? noLog(against)
              : "--against %s would compare the log '%s' with itself; add --build COMMAND to build"
                      .formatted(against, log)
                  + " that commit, or give the jar or directory of the other build");
    }
  }

  /** A directory without a log may just have the name of a branch. */
  private static boolean isLog(Path place) {
    if (Files.isDirectory(place)) {
      return !ThirdPartyLogOptions.plugins(List.of(place)).isEmpty();
    }
    if (!Files.isRegularFile(place) || !place.toString().endsWith(".jar")) {
      return false;
    }
    if (!ThirdPartyLogOptions.plugins(List.of(place)).isEmpty()) {
      return true;
    }
    if (!ArmHosts.isAckmark(place)) {
      throw new UsageException(noLog(place.toString()));
    }
    return false;
  }

  private static String noLog(String place) {
    return "--against %s is no build of Ackmark, and has no file %s; give the build's adapter and jars in one directory"
        .formatted(place, PluginLoader.SERVICE);
  }

  private LogBuilds ofPaths(Path old) {
    List<Plugin> plugins = candidatePlugins();
    Optional<Repository> repository = Repository.of(plugins.getFirst());
    // What is checked out in the candidate's tree says nothing about an older build in that tree.
    Run.Git oldGit =
        Repository.holding(old)
            .filter(other -> !repository.equals(Optional.of(other)))
            .flatMap(Repository::head)
            .orElse(null);
    Run.Git git = repository.flatMap(Repository::head).orElse(null);
    LogBuild base = base(fileName(old), oldGit, List.of(old));
    return both(base, fileName(plugins.getFirst().own().getFirst()), git, plugins);
  }

  private static String fileName(Path place) {
    return String.valueOf(place.toAbsolutePath().normalize().getFileName());
  }

  private LogBuilds ofCommits(References references, BuildTrees trees)
      throws IOException, InterruptedException {
    Repository repository = references.repository;
    Path here = repository.top().relativize(Path.of("").toRealPath());
    Commit old = references.base;
    Path oldTree = trees.checkOut(repository, old.hash); // may ask for a fetch, so before any build
    Optional<Commit> other = references.candidate;
    Run.Git git = other.map(Commit::git).or(repository::head).orElse(null);
    String name = other.map(Commit::title).orElse(WORKING_TREE);
    Path tree = other.isEmpty() ? repository.top() : trees.checkOut(repository, other.get().hash);
    if (!Files.isDirectory(tree.resolve(here))) {
      throw new UsageException(
          "%s has no directory %s; run ackmark in a directory that it has".formatted(name, here));
    }
    trees.build(name, command, tree.resolve(here));
    List<Path> places = placesIn(tree, repository);
    for (int i = 0; i < places.size(); i++) {
      if (!Files.exists(places.get(i))) {
        throw new UsageException(
            "the build of %s did not create --log-path %s; correct the path or the command"
                .formatted(name, logs.places().get(i)));
      }
    }
    logs.loadFrom(places);
    List<Plugin> plugins = candidatePlugins();
    List<Path> oldPlaces = List.of();
    if (Files.isDirectory(oldTree.resolve(here))) { // else the log is younger than the base
      trees.build(old.title(), command, oldTree.resolve(here));
      oldPlaces =
          placesIn(oldTree, repository).stream()
              .map(BuildTrees::inAnyVersion)
              .filter(Files::exists)
              .toList();
    }
    return both(base(old.name, old.git(), oldPlaces), name, git, plugins);
  }

  /** Returns the log paths in a copy of the working tree. Paths outside of it stay as they are. */
  private List<Path> placesIn(Path tree, Repository repository) {
    return logs.places().stream()
        .map(place -> inside(place, repository).map(tree::resolve).orElse(place))
        .toList();
  }

  /** Returns a path relative to the working tree. It need not exist, and may lead through links. */
  private static Optional<Path> inside(Path place, Repository repository) {
    Path absolute = place.toAbsolutePath().normalize();
    for (Path above = absolute; above != null; above = above.getParent()) {
      try {
        if (Files.exists(above) && Files.isSameFile(above, repository.top())) {
          return Optional.of(above.relativize(absolute));
        }
      } catch (IOException e) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  private List<Plugin> candidatePlugins() {
    logs.named(List.of());
    List<Plugin> plugins = logs.places().isEmpty() ? ClassPath.plugins() : logs.given();
    if (plugins.isEmpty()) {
      throw new UsageException(
          "there is no log to compare with %s; give the new build of your log with --log-path"
              .formatted(against));
    }
    return plugins;
  }

  private static LogBuild base(String name, Run.Git git, List<Path> places) {
    try {
      List<Plugin> plugins = ThirdPartyLogOptions.plugins(places);
      return new LogBuild(name, git, plugins, ThirdPartyLogOptions.logsApart(plugins));
    } catch (UsageException e) {
      throw new UsageException("in the base " + name + ", " + e.getMessage(), e);
    }
  }

  private static LogBuilds both(LogBuild base, String name, Run.Git git, List<Plugin> plugins) {
    List<PluginLoader> loaders =
        ClassPath.loaders().stream().filter(it -> plugins.contains(it.plugin())).toList();
    return new LogBuilds(
        base,
        new LogBuild(name, git, plugins, Logs.all(loaders)),
        Logs.added(loaders).stream().map(LogProvider::name).toList());
  }

  private References references() {
    if (against == null) {
      throw new UsageException("--build needs a commit to compare with; add --against REF");
    }
    if (command.isBlank()) {
      throw new UsageException("--build is empty; give the command that builds your log");
    }
    Repository repository =
        Repository.current()
            .orElseThrow(() ->
                new UsageException(
                    "--build needs a Git repository; run ackmark in the repository of your log"));
    if (logs.places().stream().allMatch(place -> inside(place, repository).isEmpty())) {
      throw new UsageException(
          "--build needs a --log-path inside the repository; give the jar or directory that the"
              + " command creates");
    }
    int dots = against.indexOf(RANGE);
    if (against.contains("...")
        || dots == 0
        || against.endsWith(RANGE)
        || against.endsWith(".jar")) {
      throw new UsageException(
          "with --build, --against takes a Git reference or A..B, not '%s'".formatted(against));
    }
    if (dots < 0) {
      return new References(repository, Commit.of(repository, against), Optional.empty());
    }
    return new References(
        repository,
        Commit.of(repository, against.substring(0, dots)),
        Optional.of(Commit.of(repository, against.substring(dots + RANGE.length()))));
  }

  /** Without a commit, the candidate is the working tree. */
  private record References(Repository repository, Commit base, Optional<Commit> candidate) {}

  private record Commit(String name, String hash) {
    static Commit of(Repository repository, String ref) {
      return new Commit(ref, repository.commit(ref));
    }

    Run.Git git() {
      return new Run.Git(hash, false);
    }

    String title() {
      return hash.startsWith(name) ? "%.12s".formatted(hash) : "%s (%.12s)".formatted(name, hash);
    }
  }

  private record Unbuilt(String name) implements LogProvider {
    @Override
    public Guarantee guarantee() {
      return Guarantee.POWER_LOSS;
    }

    @Override
    public ForeignLog open(Path directory) {
      throw new IllegalStateException("log=" + name + " stands for a log in a dry run");
    }
  }
}
