package org.ackmark.bench.command;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.Plugin;
import org.ackmark.bench.process.PluginLoader;

/**
 * Finds the jars and directories that may contain third-party log implementations, without loading
 * any classes. It searches the paths given on the command line and the directory {@code plugins}
 * next to the {@code ackmark} launcher script. The current directory may be another user's, and is
 * never searched.
 */
final class PluginPaths {
  static final String SERVICE = PluginLoader.SERVICE;

  private PluginPaths() {}

  /**
   * Returns the plugins: first the given ones, then those in the directory {@code plugins}.
   *
   * @param given jars and directories from the command line; jars in such a directory are used too
   * @param home the directory that may contain {@code plugins}
   * @throws UsageException if one does not exist, or Java can't use it
   */
  static List<Plugin> of(List<Path> given, Optional<Path> home) {
    List<List<Path>> parts = given.stream().map(place -> real(given(place))).toList();
    List<Plugin> all = new ArrayList<>(givenPlugins(parts));
    int givenCount = all.size();
    List<Path> forAll =
        parts.stream().filter(each -> !anyOffersLog(each)).flatMap(List::stream).toList();
    if (home.isPresent()) {
      Path folder = home.get().resolve("plugins");
      List<Path> shared = shared(folder);
      all.subList(0, givenCount).replaceAll(plugin -> borrowing(plugin, shared));
      for (Plugin found : plugins(folder, forAll)) {
        // A given jar may also be in a directory of plugins, whose other jars it may need.
        int same = indexOfSharing(all, found);
        if (same < 0) {
          all.add(found);
        } else {
          Plugin first = all.get(same);
          Plugin both = new Plugin(joined(first.own(), found.own()), List.of());
          all.set(same, borrowing(both, joined(first.borrowed(), found.borrowed())));
        }
      }
    }
    all.forEach(plugin -> plugin.places().forEach(PluginPaths::requireNoSeparator));
    return all;
  }

  private static Plugin borrowing(Plugin plugin, List<Path> places) {
    List<Path> others = places.stream().filter(place -> !plugin.own().contains(place)).toList();
    return new Plugin(plugin.own(), joined(plugin.borrowed(), others));
  }

  private static int indexOfSharing(List<Plugin> all, Plugin found) {
    List<Path> logs = found.own().stream().filter(PluginPaths::offersLog).toList();
    return IntStream.range(0, all.size())
        .filter(i -> !Collections.disjoint(all.get(i).own(), logs))
        .findFirst()
        .orElse(-1);
  }

  /**
   * Each directory with a log is a plugin, and all single jars with logs together are one more.
   * Paths without a log belong to each plugin.
   */
  private static List<Plugin> givenPlugins(List<List<Path>> given) {
    List<List<Path>> withLogs = new ArrayList<>();
    List<Path> singleJars = new ArrayList<>();
    for (List<Path> parts : given.stream().distinct().filter(PluginPaths::anyOffersLog).toList()) {
      if (Files.isDirectory(parts.getFirst())) {
        withLogs.add(parts);
      } else {
        singleJars.addAll(parts);
      }
    }
    withLogs.forEach(singleJars::removeAll);
    if (!singleJars.isEmpty()) {
      withLogs.add(singleJars);
    }
    List<Path> all = given.stream().flatMap(List::stream).distinct().toList();
    List<Plugin> plugins = new ArrayList<>();
    for (List<Path> own : withLogs) {
      List<Path> others =
          withLogs.stream().flatMap(List::stream).filter(part -> !own.contains(part)).toList();
      plugins.add(new Plugin(all.stream().filter(part -> !others.contains(part)).toList(), others));
    }
    return plugins;
  }

  private static List<Path> joined(List<Path> first, List<Path> then) {
    return Stream.concat(first.stream(), then.stream()).distinct().toList();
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
   * Returns a plugin for a directory {@code plugins} and for each subdirectory. A directory without
   * a log is ignored, because other programs have plugins too. Subdirectories borrow from the
   * directory above them, but not from each other.
   *
   * @param libraries belong to each plugin
   */
  private static List<Plugin> plugins(Path folder, List<Path> libraries) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    List<Path> top = shared(folder);
    Stream<Plugin> below =
        entries(folder).stream()
            .filter(Files::isDirectory)
            .map(each -> new Plugin(joined(libraries, real(parts(each).stream())), top));
    return Stream.concat(Stream.of(new Plugin(joined(libraries, top), List.of())), below)
        .filter(plugin -> anyOffersLog(plugin.own()))
        .toList();
  }

  /** Returns the files directly in a directory {@code plugins}, if they hold a log. */
  private static List<Path> shared(Path folder) {
    List<Path> top = Files.isDirectory(folder) ? real(parts(folder).stream()) : List.of();
    return anyOffersLog(top) ? top : List.of();
  }

  private static boolean anyOffersLog(List<Path> parts) {
    return parts.stream().anyMatch(PluginPaths::offersLog);
  }

  private static List<Path> real(Stream<Path> places) {
    return places.map(PluginPaths::real).toList();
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
    try {
      return DirectoryTrees.entries(folder);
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
