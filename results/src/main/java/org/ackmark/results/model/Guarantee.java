package org.ackmark.results.model;

/**
 * A durability guarantee: the most severe failure that an acknowledged write survives. The
 * constants are ordered from weakest to strongest.
 */
public enum Guarantee {
  NOTHING("nothing", "An acknowledged write is lost when the process ends."),
  PROCESS_CRASH(
      "process crash",
      "An acknowledged write survives a process crash, but may be lost in a kernel crash or power"
          + " loss."),
  OS_CRASH(
      "OS crash",
      "An acknowledged write survives a kernel crash, but may be lost in a power loss."),
  POWER_LOSS(
      "power loss", "An acknowledged write survives a power loss, if the device honours flushes.");

  private final String label;
  private final String sentence;

  Guarantee(String label, String sentence) {
    this.label = label;
    this.sentence = sentence;
  }

  public String label() {
    return label;
  }

  /** Returns the guarantee and its limit in one sentence. */
  public String sentence() {
    return sentence;
  }
}
