package org.ackmark.bench.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.model.Run;
import org.ackmark.wal.Wal;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Identifies a build of Ackmark, which all replicas of a run must share. Immutable.
 *
 * @param commit the first digits of its commit; null if it is not known, as in a copy of a build
 * @param content a hash of its classes, which is the same in a checkout and in an archive made from
 *     it; null for a release that does not report it
 */
public record Build(String version, String commit, String content) {
  private static final Pattern TEXT =
      Pattern.compile("(.*) \\((?:commit (\\w+), )?content (\\w+)\\)");
  private static final int DIGITS = 12;
  private static final List<Class<?>> ONE_OF_EACH_MODULE =
      List.of(Build.class, Quorum.class, Run.class, Wal.class);

  /** Returns the build of this program. Blocks while it reads its classes, and asks git. */
  public static Build own() throws IOException {
    Run.Git git = Checkout.git();
    return new Build(
        Checkout.version(),
        git == null ? null : ("%." + DIGITS + "s").formatted(git.commit()),
        contentOf(ONE_OF_EACH_MODULE.stream().map(Checkout::location).toList()));
  }

  /** Reads the text of {@link #toString}. Any other text is taken for a bare version. */
  public static Build parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? new Build(parts.group(1), parts.group(2), parts.group(3))
        : new Build(text, null, null);
  }

  /** Returns the hash of the classes in jars or directories. */
  static String contentOf(List<Path> places) throws IOException {
    MessageDigest hash = DigestUtils.getSha256Digest();
    for (Path place : places) {
      if (Files.isDirectory(place)) {
        addClasses(place, hash);
      } else {
        try (FileSystem jar = FileSystems.newFileSystem(place)) {
          addClasses(jar.getPath("/"), hash);
        }
      }
    }
    return HexFormat.of().formatHex(hash.digest()).substring(0, DIGITS);
  }

  private static void addClasses(Path root, MessageDigest hash) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (String name : files.map(file -> root.relativize(file).toString()).sorted().toList()) {
        // JMH generates its classes in no fixed way, and no node runs them.
        if (name.endsWith(".class") && !name.contains("jmh_generated")) {
          hash.update(name.getBytes(UTF_8));
          hash.update(Files.readAllBytes(root.resolve(name)));
        }
      }
    }
  }

  /** Returns whether both have the same content, and the same commit if both know theirs. */
  public boolean matches(Build other) {
    return version.equals(other.version)
        && content != null
        && content.equals(other.content)
        && (commit == null || other.commit == null || commit.equals(other.commit));
  }

  @Override
  public String toString() {
    String from = commit == null ? "" : "commit " + commit + ", ";
    return content == null ? version : "%s (%scontent %s)".formatted(version, from, content);
  }
}
