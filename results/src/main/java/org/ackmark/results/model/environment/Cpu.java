package org.ackmark.results.model.environment;

import org.ackmark.results.model.Checks;

/**
 * The CPU of the benchmark machine.
 *
 * @param model name of the model
 * @param architecture such as {@code x86_64}
 * @param sockets packages; absent if unknown
 * @param cores physical cores of all packages; absent if unknown
 * @param threads logical processors that are online
 * @param governor frequency governor; absent if there is none
 * @param microcode revision of the microcode; absent if unknown
 * @param bogomips the kernel's own estimate of speed, which varies from boot to boot
 */
public record Cpu(
    String model,
    String architecture,
    Integer sockets,
    Integer cores,
    int threads,
    String governor,
    String microcode,
    Double bogomips) {
  public Cpu {
    Checks.present("model", model);
    Checks.present("architecture", architecture);
    Checks.atLeast(1, "threads", threads);
  }
}
