package org.ackmark.results.model.environment;

import java.util.List;

/**
 * The resource limits of the Linux cgroup in which the benchmark process ran.
 *
 * @param cpus its CPU quota, in processors; absent if unlimited
 * @param memoryMaxBytes memory that it may use; absent if unlimited
 * @param ioMax its device limits, in the kernel's notation; empty if there are none
 */
public record Cgroup(Double cpus, Long memoryMaxBytes, List<String> ioMax) {
  public Cgroup {
    ioMax = ioMax == null ? List.of() : List.copyOf(ioMax);
  }
}
