package org.ackmark.bench.machine.probe;

/**
 * One disk probe configuration: I/O method, write size and queue depth.
 *
 * @param queueDepth the number of writes in flight, which equals the number of threads that write
 *     and sync the same file
 */
public record Setting(ProbeMethod method, int sizeBytes, int queueDepth) {

  public Setting {
    if (sizeBytes < 1 || queueDepth < 1) {
      throw new IllegalArgumentException(
          "write size and queue depth must be at least 1: sizeBytes="
              + sizeBytes
              + " queueDepth="
              + queueDepth);
    }
  }
}
