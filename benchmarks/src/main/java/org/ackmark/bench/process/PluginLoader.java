package org.ackmark.bench.process;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.stream.Stream;
import org.ackmark.wal.spi.LogProvider;

/**
 * Loads the classes of a plugin. It shares only the JDK and {@code org.ackmark} with the rest of
 * the program. Thread-safe.
 *
 * <p>A library that the plugin lacks is read from Ackmark's jars, but defined again by this loader.
 * Such a library then links to the plugin's versions of its dependencies, as on a plain class path.
 */
public final class PluginLoader extends URLClassLoader {
  /** The file in which a plugin names its logs. */
  public static final String SERVICE = "META-INF/services/" + LogProvider.class.getName();

  private static final String SHARED = "org.ackmark.";
  private static final ClassLoader ACKMARK = PluginLoader.class.getClassLoader();

  static {
    registerAsParallelCapable();
  }

  private final Plugin plugin;
  private final URLClassLoader own; // only finds resources

  public PluginLoader(Plugin plugin) {
    super(
        urls(Stream.concat(plugin.places().stream(), JavaCommand.classPath().stream())),
        getPlatformClassLoader());
    this.plugin = plugin;
    this.own = new URLClassLoader(urls(plugin.own().stream()), null);
  }

  public Plugin plugin() {
    return plugin;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith(SHARED)) {
      try {
        return ACKMARK.loadClass(name);
      } catch (ClassNotFoundException _) {
        // a plugin may have classes there too, as the adapters of other projects' logs do
      }
    }
    return super.loadClass(name, resolve);
  }

  /** The plugin's resources hide all others, or SLF4J would find Ackmark's provider too. */
  @Override
  public Enumeration<URL> findResources(String name) throws IOException {
    Enumeration<URL> found = own.findResources(name);
    return found.hasMoreElements() || name.equals(SERVICE) ? found : super.findResources(name);
  }

  private static URL[] urls(Stream<Path> places) {
    return places.map(PluginLoader::url).toArray(URL[]::new);
  }

  private static URL url(Path place) {
    try {
      return place.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException("place=" + place, e);
    }
  }
}
