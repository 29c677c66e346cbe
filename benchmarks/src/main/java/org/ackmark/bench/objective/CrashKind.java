package org.ackmark.bench.objective;

import org.ackmark.bench.input.Label;
import org.ackmark.bench.input.Rule;
import org.ackmark.results.judge.crash.CrashClass;

/**
 * The type of crash that a user requires the log to survive, ordered from least to most
 * destructive.
 */
public enum CrashKind implements Label {
  /** The process is killed; the kernel keeps running. */
  PROCESS(CrashClass.KILL, "the process is killed"),
  /** The kernel crashes; the device keeps all writes that it had received. */
  KERNEL(CrashClass.KERNEL, "the kernel dies"),
  /** The power fails, and the device's volatile cache is lost too. */
  POWER(CrashClass.POWER, "the power fails");

  private final CrashClass crashClass;
  private final String happens;

  CrashKind(CrashClass crashClass, String happens) {
    this.crashClass = crashClass;
    this.happens = happens;
  }

  /** Returns the class under which crash tests record this kind of crash. */
  public CrashClass crashClass() {
    return crashClass;
  }

  /** Returns whether surviving this crash implies surviving one of the other class. */
  public boolean includes(CrashClass other) {
    return this == POWER || other.compareTo(crashClass) <= 0;
  }

  /** Describes the crash as a clause, to follow "when". */
  public String happens() {
    return happens;
  }

  /**
   * Parses a {@link #label}, in any case; {@code os} is the kernel.
   *
   * @throws IllegalArgumentException whose message completes a sentence that begins with the
   *     option's name
   */
  public static CrashKind parse(String text) {
    String name = text.strip();
    return name.equalsIgnoreCase("os") ? KERNEL : Rule.constant(CrashKind.class).read(name);
  }
}
