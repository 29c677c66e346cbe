package org.ackmark.bench.process;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the plugins of this JVM, each with a class loader of its own. Every JVM that Ackmark starts
 * gets the same plugins through a system property. Thread-safe.
 */
public final class ClassPath {
  /** A list of paths, in which the two words below start the parts of each plugin. */
  private static final String PROPERTY = "ackmark.plugins";

  private static final String OWN = "own";
  private static final String BORROWED = "borrowed";

  private static List<PluginLoader> loaders = // guarded by the class
      parse(System.getProperty(PROPERTY, "")).stream().map(PluginLoader::new).toList();

  private ClassPath() {}

  /** Adds these plugins, in place of those of an earlier call. */
  public static synchronized void add(List<Plugin> plugins) {
    loaders = plugins.stream().map(ClassPath::loader).toList();
  }

  /** Keeps a loader that exists, because a JVM loads a native library for only one loader. */
  private static PluginLoader loader(Plugin plugin) {
    return loaders.stream()
        .filter(loader -> loader.plugin().equals(plugin))
        .findFirst()
        .orElseGet(() -> new PluginLoader(plugin));
  }

  public static synchronized List<PluginLoader> loaders() {
    return loaders;
  }

  public static List<Plugin> plugins() {
    return loaders().stream().map(PluginLoader::plugin).toList();
  }

  /** Returns the argument that gives these plugins to a JVM. The last such argument counts. */
  public static String argument(List<Plugin> plugins) {
    List<String> words = new ArrayList<>();
    for (Plugin plugin : plugins) {
      words.add(OWN);
      plugin.own().forEach(place -> words.add(place.toString()));
      words.add(BORROWED);
      plugin.borrowed().forEach(place -> words.add(place.toString()));
    }
    return "-D" + PROPERTY + "=" + String.join(File.pathSeparator, words);
  }

  private static List<Plugin> parse(String text) {
    List<Plugin> plugins = new ArrayList<>();
    List<String> rest = List.of(text.split(File.pathSeparator));
    for (int start = rest.lastIndexOf(OWN); start >= 0; start = rest.lastIndexOf(OWN)) {
      int middle = rest.lastIndexOf(BORROWED);
      plugins.addFirst(
          new Plugin(
              paths(rest.subList(start + 1, middle)),
              paths(rest.subList(middle + 1, rest.size()))));
      rest = rest.subList(0, start);
    }
    return plugins;
  }

  private static List<Path> paths(List<String> words) {
    return words.stream().map(Path::of).toList();
  }
}
