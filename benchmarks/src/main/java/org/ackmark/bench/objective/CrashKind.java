package org.ackmark.bench.objective;

import org.ackmark.bench.input.Label;
import org.ackmark.bench.input.Rule;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.wal.Guarantee;

/** What may happen while writes are acknowledged. Each takes all that those before it do. */
public enum CrashKind implements Label {
  /** The process is killed; the kernel goes on. */
  PROCESS(Guarantee.PROCESS_CRASH, "the process is killed"),
  /** The kernel dies; the device keeps what it was given. */
  KERNEL(Guarantee.OS_CRASH, "the kernel dies"),
  /** The power fails, and the device's volatile cache is gone too. */
  POWER(Guarantee.POWER_LOSS, "the power fails");

  private final Guarantee survivor;
  private final String happens;

  CrashKind(Guarantee survivor, String happens) {
    this.survivor = survivor;
    this.happens = happens;
  }

  public boolean coveredBy(Guarantee guarantee) {
    return guarantee.compareTo(survivor) >= 0;
  }

  public boolean includes(CrashClass other) {
    return other.coveredBy(org.ackmark.results.Guarantee.valueOf(survivor.name()));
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
