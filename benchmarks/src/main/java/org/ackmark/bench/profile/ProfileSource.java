package org.ackmark.bench.profile;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.ackmark.bench.input.Guesses;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.input.YamlReader;
import org.ackmark.wal.Variant;

/**
 * The location of a benchmark profile's YAML: a built-in resource or a file. Immutable.
 *
 * @param file the path of the file; null for a built-in profile
 */
record ProfileSource(String name, Path file) {
  private static final String PROFILE = "profile";

  /** The names of the profiles in this jar, quickest first. */
  static final List<String> EMBEDDED =
      List.of(
          ("smoke quick sweep tradeoffs background quorum quorum-peers quorum-ratis quorum-faults"
                  + " quorum-hedging quorum-zones gate standard full quorum-full")
              .split(" "));

  private static final String YAML = ".yaml";

  /** Planning one run reads its profile several times. */
  private static final Map<String, Mapping> PARSED = new ConcurrentHashMap<>();

  /**
   * Returns the source for a name. It is a path if it contains a slash or ends like a YAML file.
   *
   * @param directory directory to which paths are relative
   */
  static ProfileSource named(String name, Path directory) {
    if (name.contains("/") || name.matches("(?is).*\\.ya?ml")) {
      Path file = directory.resolve(name).normalize();
      String stem = String.valueOf(file.getFileName()).replaceFirst("(?i)\\.ya?ml$", "");
      return new ProfileSource(stem, file);
    }
    if (!EMBEDDED.contains(name)) {
      throw new IllegalArgumentException("unknown profile '" + name + "'; " + hint(name));
    }
    return new ProfileSource(name, null);
  }

  private static String hint(String name) {
    return Stream.concat(Stream.of(name), Guesses.meanings(name).stream())
        .filter(Variant.labels()::contains)
        .findFirst()
        .map(variant -> "did you mean '--variant " + variant + "'?")
        .orElseGet(() -> NearestName.hint(name, EMBEDDED));
  }

  static boolean isBuiltIn(SourceLocation place) {
    return EMBEDDED.stream().anyMatch(name -> place.source().equals(name + YAML));
  }

  String title() {
    return file == null ? name + YAML : file.toString();
  }

  /** Returns the directory to which paths in the profile are relative. */
  Path directory() {
    return file == null || file.getParent() == null ? Path.of("") : file.getParent();
  }

  /** Reads and parses the profile, without the one that it extends. */
  Mapping read() {
    if (file == null) {
      return PARSED.computeIfAbsent(name, _ -> YamlReader.bundled(getClass(), title(), PROFILE));
    }
    if (!Files.isRegularFile(file)) {
      String problem = Files.exists(file) ? "that is not a file" : "there is no such file";
      throw new UsageException(
          SourceLocation.of(title()),
          problem + "; specify a YAML file, or one of " + String.join(", ", EMBEDDED));
    }
    return YamlReader.read(file, PROFILE);
  }
}
