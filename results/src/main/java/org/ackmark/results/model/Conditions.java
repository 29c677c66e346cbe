package org.ackmark.results.model;

/**
 * The machine conditions that may have affected one benchmark measurement. The record holds the
 * disk latency before and after the measurement, and the CPU time lost to the hypervisor or to
 * throttling. Values that were not measured are absent. For example, disk latency is not measured
 * for a benchmark that never syncs.
 *
 * @param diskBeforeP50Ns median time of one small write and its sync, just before the observation
 * @param diskAfterP50Ns that median just after the observation
 * @param lostCpuPercent the share of the requested CPU time that the hypervisor or a cgroup limit
 *     withheld during the observation
 */
public record Conditions(Long diskBeforeP50Ns, Long diskAfterP50Ns, Double lostCpuPercent) {
  static final Conditions UNKNOWN = new Conditions(null, null, null);

  public Conditions {
    Checks.atLeast(1, "diskBeforeP50Ns", diskBeforeP50Ns);
    Checks.atLeast(1, "diskAfterP50Ns", diskAfterP50Ns);
    Checks.quantity("lostCpuPercent", lostCpuPercent);
    if ((diskBeforeP50Ns == null) != (diskAfterP50Ns == null)) {
      throw new IllegalArgumentException(
          "diskBeforeP50Ns and diskAfterP50Ns must both be present or both absent");
    }
  }
}
