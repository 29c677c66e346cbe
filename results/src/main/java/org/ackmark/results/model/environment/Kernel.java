package org.ackmark.results.model.environment;

import org.ackmark.results.model.Checks;

/**
 * The operating system of the benchmark machine.
 *
 * @param name such as {@code Linux}
 * @param release such as {@code 6.18.44}
 * @param virtualization kind of virtual machine or container; absent if none is known
 * @param clockSource the kernel's clock source; absent if unknown
 * @param uptimeSeconds time since boot; absent if unknown
 * @param loadAverage processes that ran or waited, over the last minute; absent if unknown
 */
public record Kernel(
    String name,
    String release,
    String virtualization,
    String clockSource,
    Double uptimeSeconds,
    Double loadAverage) {
  public Kernel {
    Checks.present("name", name);
    Checks.present("release", release);
  }
}
