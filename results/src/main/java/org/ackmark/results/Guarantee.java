package org.ackmark.results;

/**
 * What an acknowledged write survives. The constants are ordered from weakest to strongest. Results
 * with different guarantees answer different questions and are not ranked together.
 */
public enum Guarantee {
  NOTHING("nothing", "An acknowledged write is lost when the process ends."),
  PROCESS_CRASH(
      "process crash",
      "An acknowledged write survives a kill of the process; a kernel crash or a loss of power may"
          + " take it."),
  OS_CRASH(
      "OS crash",
      "An acknowledged write survives a crash of the kernel; a loss of power may take it."),
  POWER_LOSS(
      "power loss",
      "An acknowledged write survives a loss of power, on a device that honours flush.");

  private final String label;
  private final String sentence;

  Guarantee(String label, String sentence) {
    this.label = label;
    this.sentence = sentence;
  }

  public String label() {
    return label;
  }

  /** Returns the promise and its limit in one sentence. */
  public String sentence() {
    return sentence;
  }
}
