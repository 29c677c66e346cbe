package org.ackmark.bench.objective;

import org.ackmark.bench.input.Label;
import org.ackmark.bench.input.Rule;
import org.ackmark.results.crash.CrashClass;

/** What may happen while writes are acknowledged. Each takes all that those before it do. */
public enum CrashKind implements Label {
  /** The process is killed; the kernel goes on. */
  PROCESS(CrashClass.KILL, "the process is killed"),
  /** The kernel dies; the device keeps what it was given. */
  KERNEL(CrashClass.KERNEL, "the kernel dies"),
  /** The power fails, and the device's volatile cache is gone too. */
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

  /** What happens, to follow "when". */
  public String happens() {
    return happens;
  }

  /**
   * The crash of that {@link #label}.
   *
   * @throws IllegalArgumentException whose message completes a sentence that begins with the
   *     option's name
   */
  public static CrashKind parse(String text) {
    return Rule.constant(CrashKind.class).inAnyCase().read(text.strip());
  }
}
