package org.ackmark.bench.command;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.wal.spi.LogProvider;

/**
 * Finds the jars and directories that may contain third-party log implementations, without loading
 * any classes. It searches the paths given on the command line and two directories named {@code
 * plugins}: one next to the {@code ackmark} launcher script, and one in the current directory.
 */
final class PluginPaths {
  static final String SERVICE = "META-INF/services/" + LogProvider.class.getName();

  private PluginPaths() {}

  /**
   * Returns the class path entries.
   *
   * @param given jars and directories from the command line; jars in such a directory are used too
   * @param homes directories that may contain {@code plugins}
   * @throws UsageException if one does not exist, or Java can't use it
   */
  static List<Path> of(List<Path> given, List<Path> homes) {
    List<Path> all =
        Stream.concat(given.stream().flatMap(PluginPaths::given), plugins(homes))
            .map(PluginPaths::real) // a given jar may also be in a directory of plugins
            .distinct()
            .toList();
    all.forEach(PluginPaths::requireNoSeparator);
    return all;
  }

  static List<Path> homes() {
    return Stream.concat(Checkout.home().stream(), Stream.of(Path.of(""))).toList();
  }

  private static Stream<Path> given(Path place) {
    if (!Files.exists(place)) {
      throw new UsageException("--log-path " + place + ": there is no such jar or directory");
    }
    if (!Files.isDirectory(place) && !isJar(place)) {
      throw new UsageException(
          "--log-path " + place + " is neither a jar nor a directory of classes");
    }
    List<Path> jars = Files.isDirectory(place) ? jars(place) : List.of(place);
    jars.forEach(PluginPaths::offersLog); // fails for a broken jar, which class loaders ignore
    return Stream.concat(Stream.of(place), jars.stream());
  }

  /**
   * Returns the contents of the {@code plugins} directories and their subdirectories. A directory
   * without a log is ignored, because other programs have plugins too.
   */
  private static Stream<Path> plugins(List<Path> homes) {
    return homes.stream()
        .map(folder -> folder.resolve("plugins"))
        .filter(Files::isDirectory)
        .flatMap(plugins -> Stream.concat(Stream.of(plugins), entries(plugins).stream()))
        .filter(Files::isDirectory)
        .map(PluginPaths::parts)
        .filter(parts -> parts.stream().anyMatch(PluginPaths::offersLog))
        .flatMap(List::stream);
  }

  private static List<Path> parts(Path folder) {
    Stream<Path> classes = Stream.of(folder).filter(PluginPaths::offersLog);
    return Stream.concat(classes, jars(folder).stream()).toList();
  }

  private static List<Path> jars(Path folder) {
    return entries(folder).stream().filter(PluginPaths::isJar).toList();
  }

  private static boolean isJar(Path file) {
    return file.toString().endsWith(".jar") && !Files.isDirectory(file);
  }

  static boolean offersLog(Path place) {
    if (Files.isDirectory(place)) {
      return Files.exists(place.resolve(SERVICE));
    }
    try (JarFile jar = new JarFile(place.toFile())) {
      return jar.getEntry(SERVICE) != null;
    } catch (IOException e) {
      throw unreadable(place + " is not a jar that Java can read", e);
    }
  }

  private static List<Path> entries(Path folder) {
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    } catch (IOException e) {
      throw unreadable("the directory " + folder + " can't be read", e);
    }
  }

  private static Path real(Path place) {
    try {
      return place.toRealPath();
    } catch (IOException e) {
      throw unreadable(place + " can't be read", e);
    }
  }

  private static UsageException unreadable(String what, IOException e) {
    return new UsageException(what + " (" + e.getMessage() + "): replace or remove it", e);
  }

  private static void requireNoSeparator(Path place) {
    if (place.toString().contains(File.pathSeparator)) {
      throw new UsageException(
          "%s has a '%s' in its path, which is not allowed in a Java class path; move it"
              .formatted(place, File.pathSeparator));
    }
  }
}
