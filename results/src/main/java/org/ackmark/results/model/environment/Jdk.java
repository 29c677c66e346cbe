package org.ackmark.results.model.environment;

import java.util.List;
import org.ackmark.results.model.Checks;

/**
 * The Java runtime that ran a benchmark.
 *
 * @param vendor the vendor of the build
 * @param version such as {@code 25.0.1+8}
 * @param vmName name of the virtual machine
 * @param home the installation directory, which is redacted in result files by default
 * @param arguments the arguments of the virtual machine; only {@link JvmArguments} are kept
 * @param assertionsEnabled whether assertions are checked, which costs time
 */
public record Jdk(
    String vendor,
    String version,
    String vmName,
    String home,
    List<String> arguments,
    boolean assertionsEnabled) {
  public Jdk {
    Checks.present("vendor", vendor);
    Checks.present("version", version);
    arguments = arguments == null ? List.of() : JvmArguments.storable(arguments);
  }
}
