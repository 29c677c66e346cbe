package org.ackmark.bench.process;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Adds extra jars and directories to the class path of Ackmark and of every JVM that Ackmark
 * starts. This is needed because {@code java -jar} ignores both the {@code -cp} option and the
 * {@code CLASSPATH} variable. Thread-safe.
 */
public final class ClassPath {
  /** All code that builds the command line of another JVM reads this property, including JMH. */
  private static final String PROPERTY = "java.class.path";

  private static final String OWN = System.getProperty(PROPERTY);
  private static final ClassLoader OWN_LOADER = ClassPath.class.getClassLoader();

  private static List<Path> places = List.of(); // guarded by the class
  private static ClassLoader loader = OWN_LOADER; // guarded by the class

  private ClassPath() {}

  /** Adds these jars and directories, in place of those of an earlier call. */
  public static synchronized void add(List<Path> more) {
    List<Path> absolute = more.stream().map(Path::toAbsolutePath).toList();
    if (!absolute.equals(places)) { // else each call would load the classes again
      places = absolute;
      URL[] urls = absolute.stream().map(ClassPath::url).toArray(URL[]::new);
      loader = absolute.isEmpty() ? OWN_LOADER : new URLClassLoader(urls, OWN_LOADER);
      System.setProperty(PROPERTY, with(OWN));
    }
  }

  /** Returns a loader for this program's classes and the added ones. */
  public static synchronized ClassLoader loader() {
    return loader;
  }

  /** Returns whether a class came from the added jars and directories. */
  public static boolean isAdded(Class<?> type) {
    ClassLoader from = type.getClassLoader();
    return !OWN_LOADER.equals(from) && loader().equals(from);
  }

  /**
   * Returns the class path of another build of this program, with the jars and directories added to
   * this one.
   */
  public static synchronized String with(String build) {
    return build + places.stream().map(at -> File.pathSeparator + at).collect(Collectors.joining());
  }

  private static URL url(Path place) {
    try {
      return place.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException("place=" + place, e);
    }
  }
}
