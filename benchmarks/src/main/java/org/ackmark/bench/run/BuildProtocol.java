package org.ackmark.bench.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;

/**
 * What another build of Ackmark can do for {@code run --against}. Each number includes those before
 * it. A jar states its number in its manifest; raise it in the POM when you add one here.
 */
enum BuildProtocol {
  /** It loads third-party logs apart from its own classes. */
  PLUGINS(1, "process/PluginLoader"),
  /** It follows {@code TrialRules}. */
  RULES(2, "measure/TrialRules"),
  /** It has the loads and the placement of the profile tradeoffs. */
  TRADEOFFS(3, "run/Rehearsal"),
  WARM_UP_IN_TURNS(4, "run/StoppingRule");

  private final int number;

  /** The class that shows it in a jar of version 1.0.0 or older, which states nothing. */
  private final String formerClass;

  BuildProtocol(int number, String formerClass) {
    this.number = number;
    this.formerClass = formerClass;
  }

  static Set<BuildProtocol> of(Path file) {
    try (JarFile jar = new JarFile(file.toFile())) {
      Optional<Integer> stated =
          Optional.ofNullable(jar.getManifest())
              .map(it -> it.getMainAttributes().getValue("Ackmark-Protocol"))
              .map(Integer::valueOf);
      return Stream.of(values())
          .filter(it ->
              stated
                  .map(number -> number >= it.number)
                  .orElse(jar.getEntry("org/ackmark/bench/" + it.formerClass + ".class") != null))
          .collect(Collectors.toSet());
    } catch (IOException | NumberFormatException e) {
      throw new UsageException(file + " can't be read as a jar: " + e.getMessage(), e);
    }
  }
}
