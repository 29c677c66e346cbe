package org.ackmark.bench.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.files.RunDirectory;

/**
 * Builds a user's log with the user's command, in the working tree or in temporary checkouts.
 * Closing removes the checkouts, and so does the end of the JVM. Not thread-safe.
 */
public final class BuildTrees implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final int SHOWN_LINES = 20;
  private static final int SHOWN_BYTES = 16 << 10;

  /** A file takes any amount of output, also from a build daemon that outlives the command. */
  private static final String INTO_FILE = "exec sh -c \"$1\" >\"$2\" 2>&1";

  /** Matches no classifier, such as {@code -sources}. */
  private static final String VERSION_PART =
      "(?i)[-.+](v?\\d+|snapshot|final|(alpha|beta|m|rc)\\d*|g?\\p{XDigit}{7,})\\b";

  private final PrintStream err;
  private final ExitHook hook = new ExitHook("ackmark-build-trees", this::stop);
  private volatile Path scratch; // null until it is needed

  /** Creates no file yet. Progress and the output of a failed build go to {@code err}. */
  public BuildTrees(PrintStream err) {
    this.err = err;
  }

  /** Checks out a commit in a new directory, and returns it. See {@link Repository#unpack}. */
  public Path checkOut(Repository repository, String commit) throws IOException {
    // Some builds name their product after the directory.
    Path tree =
        Files.createTempDirectory(scratch(repository), "tree-")
            .resolve(Objects.toString(repository.top().getFileName(), "root"));
    repository.unpack(commit, tree, err::println);
    return tree;
  }

  /**
   * Runs a build command with {@code sh -c}, and blocks until it ends.
   *
   * @param what the name of the build, for people
   * @throws UsageException if it fails or takes an hour, after its last lines were printed
   */
  public void build(Repository repository, String what, String command, Path directory)
      throws IOException, InterruptedException {
    err.println("building " + what);
    Path output = Files.createTempFile(scratch(repository), "build-", ".txt");
    try {
      Tool.of(List.of("sh", "-c", INTO_FILE, "sh", command, output.toString()), TIMEOUT)
          .in(directory)
          .without(Repository.REDIRECTING)
          .with(Map.of("ACKMARK_LIB", Checkout.libraries().toString()))
          .run();
    } catch (ToolException e) {
      lastLines(output).forEach(line -> err.println("  | " + line));
      String how = e.reason() == ToolException.Reason.KILLED ? "took over an hour" : "failed";
      // On a noexec mount no file is executable, whatever its mode.
      boolean noexec = output.toFile().setExecutable(true) && !Files.isExecutable(output);
      String advice =
          noexec && directory.startsWith(scratch)
              ? scratch.getParent() + " is mounted noexec, so set TMPDIR to another directory"
              : "correct the code or the command: " + command;
      throw new UsageException("the build of %s %s; %s".formatted(what, how, advice), e);
    }
  }

  /**
   * Returns what another commit built for this path: the path itself, or else the only file beside
   * it whose name differs just in the version. The result need not exist.
   */
  public static Path inAnyVersion(Path product) {
    List<Path> others =
        RunDirectory.entries(product.resolveSibling(""), it -> stem(it).equals(stem(product)));
    return others.size() == 1 ? others.getFirst() : product;
  }

  private static String stem(Path file) {
    return String.valueOf(file.getFileName()).replaceAll(VERSION_PART, "");
  }

  private static List<String> lastLines(Path output) throws IOException {
    try (InputStream in = Files.newInputStream(output)) {
      in.skipNBytes(Math.max(0, Files.size(output) - SHOWN_BYTES));
      List<String> lines =
          new String(in.readNBytes(SHOWN_BYTES), UTF_8)
              .lines()
              .map(line -> line.replaceAll("\\e\\[[\\d;]*[A-Za-z]|[\\p{Cntrl}&&[^\\t]]", ""))
              .toList();
      return lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size());
    }
  }

  private Path scratch(Repository repository) throws IOException {
    if (scratch == null) {
      Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toRealPath();
      // Inside the working tree, a build would find the files of the other build.
      Path outside = temporary.startsWith(repository.top()) ? Path.of("/var/tmp") : temporary;
      scratch = Files.createTempDirectory(outside, "ackmark-builds-").toRealPath();
      hook.add();
    }
    return scratch;
  }

  private void stop() {
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    remove();
  }

  private synchronized void remove() {
    try {
      try {
        DirectoryTrees.delete(scratch);
      } catch (IOException _) { // some build tools leave read-only directories
        Tool.of(List.of("chmod", "-R", "u+rwX", scratch.toString()), TIMEOUT).runAsIo();
        DirectoryTrees.delete(scratch);
      }
    } catch (IOException e) {
      err.println("Note: " + scratch + " could not be removed: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    if (scratch != null) {
      remove();
      hook.remove();
    }
  }
}
