package org.ackmark.bench.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.store.RunDirectory;

/**
 * Builds a user's project with the user's command, in the working tree or in temporary checkouts.
 * Closing removes the checkouts, and so does the end of the JVM. Not thread-safe.
 */
public final class BuildTrees implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final int SHOWN_LINES = 40;
  private static final int SHOWN_BYTES = 16 << 10;

  /** A file takes any amount of output, also from a build daemon that outlives the command. */
  private static final String INTO_FILE = "file=$1; shift; exec \"$@\" >\"$file\" 2>&1";

  /** Matches no classifier, such as {@code -sources}. */
  private static final String VERSION_PART =
      "(?i)[-.+](v?\\d+|snapshot|final|(alpha|beta|m|rc)\\d*|g?\\p{XDigit}{7,})\\b";

  private final PrintStream err;
  private final Path parent;
  private final Map<String, String> variables;
  private final ExitHook hook = new ExitHook("ackmark-build-trees", this::stop);
  private volatile Path scratch; // null until it is needed
  private volatile boolean building;
  private int trees;

  /** Creates no file yet. Progress and the output of a failed build go to {@code err}. */
  public BuildTrees(PrintStream err) {
    this(err, temporary(), Map.of());
  }

  /** Takes the directory in which the checkouts are made, and more variables for their builds. */
  public BuildTrees(PrintStream err, Path parent, Map<String, String> variables) {
    this.err = err;
    this.parent = parent;
    this.variables = Map.copyOf(variables);
  }

  /** Inside the working tree, a build would find the files of the other build. */
  private static Path temporary() {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    Optional<Repository> around = Repository.holding(temporary);
    return around.isPresent() && around.equals(Repository.current())
        ? Path.of("/var/tmp")
        : temporary;
  }

  /** Checks out a commit in a new directory, and returns it. See {@link Repository#unpack}. */
  public Path checkOut(Repository repository, String commit) throws IOException {
    Path tree = newTree(repository);
    repository.unpack(commit, tree, err::println);
    return tree;
  }

  /** Copies the working tree to a new directory, and returns it. See {@link Repository#copy}. */
  public Path copy(Repository repository) throws IOException {
    Path tree = newTree(repository);
    try {
      repository.copy(tree);
    } catch (ToolException e) {
      throw new UsageException(
          "the checkout can't be copied: " + e.lastLine().orElse(e.getMessage()), e);
    }
    return tree;
  }

  /** Some builds name their product after the directory. All paths have the same length. */
  private Path newTree(Repository repository) throws IOException {
    return scratch()
        .resolve("tree-" + ++trees)
        .resolve(Objects.toString(repository.top().getFileName(), "root"));
  }

  /** Returns the words that run a user's command, which ends at the first line that fails. */
  public static List<String> shell(String command) {
    return List.of("sh", "-ec", command);
  }

  /** Returns the variables with which a command can compile a log. */
  public static Map<String, String> toolchain() {
    // The archive's own Java has no compiler.
    String javac =
        Stream.of(System.getProperty("java.home"), System.getenv("JAVA_HOME"))
            .filter(Objects::nonNull)
            .map(home -> home + "/bin/javac")
            .filter(file -> Files.isExecutable(Path.of(file)))
            .findFirst()
            .orElse("javac");
    return Map.of("JAVAC", javac, "ACKMARK_LIB", Checkout.libraries().toString());
  }

  /**
   * Runs a build command, and blocks until it ends.
   *
   * @param what the name of the build, for people
   * @throws UsageException if it fails or takes an hour, after its last lines were printed. The
   *     message does not quote the command, which may hold a secret
   */
  public void build(String what, String command, Path directory)
      throws IOException, InterruptedException {
    err.println("building " + what);
    Path output = Files.createTempFile(scratch(), "build-", ".txt");
    List<String> words = new ArrayList<>(List.of("sh", "-c", INTO_FILE, "sh", output.toString()));
    words.addAll(shell(command));
    building = true;
    try {
      Tool.of(words, TIMEOUT)
          .in(directory)
          .with(variables)
          .with(toolchain())
          .without(Repository.REDIRECTING)
          .run();
    } catch (ToolException e) {
      lastLines(output).forEach(line -> err.println("  | " + line));
      String how = e.reason() == ToolException.Reason.KILLED ? "took over an hour" : "failed";
      String advice =
          directory.startsWith(scratch) && !runsPrograms(scratch)
              ? parent + " is mounted noexec, so set TMPDIR to another directory"
              : "correct the code or the build command";
      throw new UsageException("the build of %s %s; %s".formatted(what, how, advice), e);
    } finally {
      building = false;
    }
  }

  /** Returns false for a noexec mount, where no file is executable, whatever its mode. */
  public static boolean runsPrograms(Path directory) throws IOException {
    Path file = Files.createTempFile(directory, "probe-", "");
    boolean noexec = file.toFile().setExecutable(true) && !Files.isExecutable(file);
    Files.delete(file);
    return !noexec;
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

  private Path scratch() throws IOException {
    if (scratch == null) {
      scratch = Files.createTempDirectory(parent, "ackmark-builds-").toRealPath();
      hook.add();
    }
    return scratch;
  }

  private void stop() {
    if (building) { // any other process has an owner that ends it
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }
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
