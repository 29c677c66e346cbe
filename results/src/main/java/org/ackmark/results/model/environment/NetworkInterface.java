package org.ackmark.results.model.environment;

import org.ackmark.results.model.Checks;

/**
 * One network interface of the benchmark machine.
 *
 * @param name the kernel's name
 * @param physical whether it is backed by hardware or by a hypervisor's device
 * @param driver name of the driver; absent if unknown
 * @param model name of the model; absent if unknown
 * @param speedMbps negotiated speed; absent if unknown
 * @param mtuBytes largest packet; absent if unknown
 * @param link its state; absent in older runs
 */
public record NetworkInterface(
    String name,
    boolean physical,
    String driver,
    String model,
    Integer speedMbps,
    Integer mtuBytes,
    NetworkLink link) {
  public NetworkInterface {
    Checks.present("name", name);
  }
}
