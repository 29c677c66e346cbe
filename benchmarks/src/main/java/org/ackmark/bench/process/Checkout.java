package org.ackmark.bench.process;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.wal.spi.LogProvider;

/**
 * Locates the source checkout and the Git commit from which Ackmark was built. A packaged
 * distribution reads the commit from its jar manifest. No checkout is reported for a packaged
 * distribution, even if it was unpacked inside a checkout.
 */
public final class Checkout {
  private static final String VERSION_FILE =
      "/META-INF/maven/org.ackmark/ackmark-benchmarks/pom.properties";
  private static final String COMMIT = "Ackmark-Commit"; // written by benchmarks/pom.xml
  private static final String CHANGED = "+changes";
  private static final List<String> PLACES = List.of("app", "benchmarks");
  private static final Duration GIT_TIMEOUT = Duration.ofMinutes(1);

  private Checkout() {}

  /** Returns the directory of the checkout; empty if the program runs outside of one. */
  public static Optional<Path> root() {
    return packedFrom() == null
        ? home().filter(at -> Files.exists(at.resolve("pom.xml")))
        : Optional.empty();
  }

  /** Returns the directory of the command {@code ackmark}; empty if the program runs without it. */
  public static Optional<Path> home() {
    return homeOf(location(Checkout.class));
  }

  /**
   * Code is loaded from the home, so it must hold the program as an archive or a checkout does. Any
   * other directory above a jar, such as {@code /tmp}, may have another user's files.
   */
  static Optional<Path> homeOf(Path program) {
    return Stream.iterate(program, Objects::nonNull, Path::getParent)
        .filter(at -> Files.isRegularFile(at.resolve("ackmark")))
        .filter(at -> PLACES.stream().map(at::resolve).anyMatch(program::startsWith))
        .findFirst();
  }

  /** Returns the jar of this program; empty if it runs from a directory of classes. */
  public static Optional<Path> jar() {
    return Optional.ofNullable(location(Checkout.class)).filter(Files::isRegularFile);
  }

  /** Returns the directory of the jars that this program uses, among them that of the SPI. */
  public static Path libraries() {
    return location(LogProvider.class).getParent();
  }

  static Path location(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      return null;
    }
  }

  public static Path runs() {
    return root().orElse(Path.of("")).resolve("results").resolve("runs");
  }

  public static String version() {
    try (InputStream in = Checkout.class.getResourceAsStream(VERSION_FILE)) {
      Properties properties = new Properties();
      if (in != null) {
        properties.load(in);
      }
      return properties.getProperty("version", "development");
    } catch (IOException e) {
      return "development";
    }
  }

  /** Returns the version and the commit as one text, such as {@code 0.1.0 (3c4199164f0e)}. */
  public static String versionAndCommit() {
    Run.Git git = git();
    return git == null
        ? version()
        : "%s (%.12s%s)".formatted(version(), git.commit(), git.dirty() ? " with changes" : "");
  }

  /** Returns the commit as {@link #git} reads it from a jar; empty if it is not known. */
  public static String commitForJar() {
    Run.Git git = git();
    return git == null ? "" : git.commit() + (git.dirty() ? CHANGED : "");
  }

  /**
   * Checks that a run can write its results to a directory, or to the default directory for runs if
   * none is given.
   *
   * @throws ResultsException if it can't write there
   */
  public static void requireRoomForResults(Optional<Path> out) {
    RunDirectory.requireWritable(out.orElseGet(Checkout::runs));
    if (out.filter(Files::exists).isPresent()) {
      RunDirectory.createAt(out.get(), Redactor.none());
    }
  }

  /** Returns the commit of this program; null if neither its jar nor git names it. */
  public static Run.Git git() {
    Run.Git packedFrom = packedFrom();
    return packedFrom == null ? checkedOut() : packedFrom;
  }

  /** The commit that {@code ackmark package} wrote into the jar; null in a checkout. */
  private static Run.Git packedFrom() {
    Path jar = jar().orElse(null);
    if (jar == null) {
      return null;
    }
    try (JarFile file = new JarFile(jar.toFile())) {
      String commit = file.getManifest().getMainAttributes().getValue(COMMIT);
      if (commit == null || commit.isBlank()) {
        return null;
      }
      return new Run.Git(commit.replace(CHANGED, ""), commit.endsWith(CHANGED));
    } catch (IOException e) {
      return null;
    }
  }

  private static Run.Git checkedOut() {
    return commit("HEAD")
        .map(commit ->
            new Run.Git(commit, !git("status", "--porcelain").orElse("unknown").isEmpty()))
        .orElse(null);
  }

  /** Returns the commit of a git reference; empty if git does not know it. */
  public static Optional<String> commit(String ref) {
    return git("rev-parse", "--verify", "--quiet", ref + "^{commit}")
        .filter(commit -> !commit.isEmpty());
  }

  private static Optional<String> git(String... words) {
    Optional<Path> root = root();
    if (root.isEmpty()) {
      return Optional.empty();
    }
    try {
      List<String> command = new ArrayList<>(List.of("git", "-C", root.get().toString()));
      command.addAll(List.of(words));
      return Optional.of(Tool.of(command, GIT_TIMEOUT).discardingErrors().runAsIo().strip());
    } catch (IOException e) {
      return Optional.empty(); // a run is valid without its commit
    }
  }
}
