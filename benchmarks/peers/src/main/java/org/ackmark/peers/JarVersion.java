package org.ackmark.peers;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads a library's version from its Maven jar file name, because not every manifest contains a
 * version.
 */
public final class JarVersion {
  private static final Pattern NAME = Pattern.compile("-(\\d[^/]*)\\.jar$");

  private JarVersion() {}

  /** Returns the version of the library that contains this class; empty if its jar was renamed. */
  public static Optional<String> of(Class<?> type) {
    String jar = type.getProtectionDomain().getCodeSource().getLocation().getPath();
    return NAME.matcher(jar).results().findFirst().map(name -> name.group(1));
  }
}
