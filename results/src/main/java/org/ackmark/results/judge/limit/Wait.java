package org.ackmark.results.judge.limit;

import java.util.List;

/** The possible causes of a slow commit. */
public enum Wait {
  /** A garbage collection pause reported by the JVM. */
  JVM_PAUSE("slowByJvmPause", "JVM pause"),
  /** The process was suspended by the host, a CPU quota or a signal. */
  PAUSED_MACHINE("slowByPausedMachine", "paused machine"),
  /** Threads were ready to run, but all CPUs were busy. */
  PROCESSOR("slowByProcessor", "processor"),
  ROLL("slowByRoll", "segment roll"),
  DEVICE("slowByDevice", "device"),
  /** The record was sent late. */
  SENDER("slowBySender", "sender"),
  QUEUE("slowByQueue", "queue"),
  UNKNOWN("slowByUnknown", "unknown");

  /** The waits in which no thread makes progress. */
  public static final List<Wait> PAUSES = List.of(JVM_PAUSE, PAUSED_MACHINE, PROCESSOR);

  private final String metric;
  private final String words;

  Wait(String metric, String words) {
    this.metric = metric;
    this.words = words;
  }

  /** Returns the name of the metric that counts such commits. */
  public String metric() {
    return metric;
  }

  public String words() {
    return words;
  }
}
