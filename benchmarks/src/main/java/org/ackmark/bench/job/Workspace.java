package org.ackmark.bench.job;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.BuildTrees;
import org.ackmark.bench.process.Repository;
import org.ackmark.results.model.environment.Fingerprint;

/**
 * The directories of a job that measures, which has its disk to itself. Nothing can clean up after
 * SIGKILL, so each job also removes what the one before it has left. Not thread-safe.
 */
final class Workspace implements Closeable {
  private final Settings settings;
  private final Runner runner;

  /** In DATA. Each step holds a lock on it, because a step may outlive a job that was killed. */
  private final Path work;

  /** For builds that can't be in DATA. Jobs with another DATA may run at the same time. */
  private final Path spare;

  private Path scratch;

  /** Creates the directories. The caller must hold the lock on DATA. */
  Workspace(Settings settings) throws IOException, InterruptedException {
    this.settings = settings;
    this.runner = settings.runner();
    this.work = settings.data().toRealPath().resolve(".ackmark-ci-" + runner.user());
    this.spare =
        settings
            .state()
            .toAbsolutePath()
            .resolve(".ackmark-ci-" + Fingerprint.shortHash(work.toString()));
    if (Files.isSymbolicLink(work)
        || (Files.exists(work)
            && !Files.getOwner(work).equals(Files.getOwner(Path.of("/proc/self"))))) {
      throw new UsageException(work + " is not this job's; remove it");
    }
    clean();
    try {
      Files.createDirectories(work);
    } catch (IOException e) {
      throw new UsageException(
          "this user can't write to %s; set DATA to a directory that it owns"
              .formatted(settings.data()),
          e);
    }
  }

  /** Returns a directory for the files that a log writes while it is measured. */
  Path data() {
    return work.resolve("data");
  }

  /** Returns a directory for what root writes, which must not block the next checkout. */
  Path ofRoot() {
    return work.resolve("root");
  }

  /**
   * Returns the directory for both builds and their temporary files. It is in DATA, so that a
   * benchmark's files are on the disk to measure, unless no build would work there.
   */
  Path scratch() throws IOException {
    if (scratch == null) {
      boolean inProject =
          Repository.holding(runner.directory())
              .filter(it -> work.startsWith(it.top()))
              .isPresent();
      boolean usable = !inProject && BuildTrees.runsPrograms(work);
      scratch = Files.createDirectories(usable ? work.resolve("tmp") : spare);
    }
    return scratch;
  }

  /** Returns what every program of the job gets beside the runner's variables. */
  Map<String, String> variables() throws IOException {
    // /tmp may be mounted noexec.
    return Map.of("TMPDIR", runner.variable("TMPDIR").orElse(scratch().toString()));
  }

  /**
   * Runs a command of Ackmark, and returns its exit code.
   *
   * @param sudo the words that make it root; empty for the job's user
   */
  int ackmark(List<String> sudo, Path directory, List<String> words)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(sudo);
    command.addAll(List.of("flock", "--no-fork", work.toString(), "env"));
    command.add("ACKMARK_JAVA_HOME=" + System.getProperty("java.home")); // sudo drops variables
    variables().forEach((name, value) -> command.add(name + "=" + value));
    command.add(settings.ackmark());
    command.addAll(words);
    return runner.run(command, directory, Map.of());
  }

  private void clean() throws IOException, InterruptedException {
    List<String> paths = Stream.of(work, spare).filter(Files::exists).map(Path::toString).toList();
    if (paths.isEmpty()) {
      return;
    }
    // Some builds leave read-only directories, and a cancelled crash test may leave a mount.
    List<String> command = new ArrayList<>(Files.exists(ofRoot()) ? runner.sudo() : List.of());
    command.addAll(List.of("flock", paths.getFirst(), "sh", "-c"));
    command.add(
        "rm -rf --one-file-system \"$@\" 2>/dev/null || { chmod -Rf u+rwX \"$@\"; rm -rf"
            + " --one-file-system \"$@\"; }");
    command.add("sh");
    command.addAll(paths);
    if (runner.run(command, runner.directory(), Map.of()) != 0) {
      runner.say("not all files in %s could be removed".formatted(String.join(" and ", paths)));
    }
  }

  @Override
  public void close() throws IOException {
    try {
      clean();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // the next job cleans up
    }
  }
}
