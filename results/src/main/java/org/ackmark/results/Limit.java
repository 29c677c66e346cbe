package org.ackmark.results;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The bottleneck of a benchmark measurement, with evidence and advice. It was added in version 1.3
 * of the result file format.
 *
 * @param evidence the measurements that show it, in whole sentences
 * @param advice what to try, in a sentence; absent if there is nothing to try
 */
public record Limit(Cause cause, String evidence, String advice) {
  /** The bottlenecks that can be distinguished. */
  public enum Cause implements Labelled {
    SYNC_TIME("the device's sync time"),
    BANDWIDTH("the device's bandwidth"),
    OPERATION_CAP("the device's IOPS limit"),
    OTHER_WRITERS("other writers on the disk"),
    SEGMENT_ROLL("segment rollover"),
    PROCESSOR("the CPU"),
    CPU_QUOTA("a CPU quota"),
    PAUSED_MACHINE("a paused machine"),
    JVM_PAUSE("JVM pauses"),
    COMPILER("the JIT compiler"),
    NETWORK("the network"),
    SENDER("the load generator"),
    QUEUE("the log's queue"),
    /** The log sustained its rate with low latency. */
    NONE("none"),
    /** There was a bottleneck, but the measurements do not identify it. */
    UNKNOWN("unknown");

    private final String words;

    Cause(String words) {
      this.words = words;
    }

    public String words() {
      return words;
    }
  }

  public Limit {
    Checks.present("cause", cause);
    Checks.text("evidence", evidence);
  }

  /** Returns a limit with the most common cause; empty if no observation has a limit. */
  public static Optional<Limit> mostCommon(List<Observation> observations) {
    List<Limit> all =
        observations.stream().map(Observation::limit).filter(Objects::nonNull).toList();
    return all.stream()
        .max(
            Comparator.comparingLong(
                limit -> all.stream().filter(each -> each.cause == limit.cause).count()));
  }

  /** Returns a copy with one more sentence of evidence. */
  public Limit withMoreEvidence(String sentence) {
    return new Limit(cause, evidence + " " + sentence, advice);
  }

  /** Returns cause, evidence and advice as a paragraph. */
  public String paragraph() {
    return "Bottleneck: " + details();
  }

  /** Returns the paragraph without its first word. */
  public String details() {
    return cause.words + ". " + evidence + (advice == null ? "" : " " + advice);
  }
}
