package org.ackmark.peers;

import java.util.Optional;
import java.util.regex.Pattern;

/** The release of a library, from the name that Maven gave its jar: not every manifest has it. */
public final class JarVersion {
  private static final Pattern NAME = Pattern.compile("-(\\d[^/]*)\\.jar$");

  private JarVersion() {}

  /** Returns the release of the library with this class; empty if its jar was renamed. */
  public static Optional<String> of(Class<?> type) {
    String jar = type.getProtectionDomain().getCodeSource().getLocation().getPath();
    return NAME.matcher(jar).results().findFirst().map(name -> name.group(1));
  }
}
