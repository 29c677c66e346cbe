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
 * @param host the replica whose host has the bottleneck; absent if none stands out. Since 1.4
 */
public record Limit(Cause cause, String evidence, String advice, String host) {
  public static final String MORE_WRITERS = "More concurrent writers would amortise this latency.";
  public static final String WIDER_LINK =
      "Use a faster link or smaller records; further writers only lengthen the queue.";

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
    /** The time of a round trip. */
    NETWORK("the network"),
    LINK_BANDWIDTH("a link's bandwidth"),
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

  /** Creates a limit that names no host. */
  public Limit(Cause cause, String evidence, String advice) {
    this(cause, evidence, advice, null);
  }

  /** Returns a limit for a wait that makes up much of each commit. */
  public static Limit ofLatency(Cause cause, String what, double ns, double p50Ns) {
    return new Limit(
        cause,
        "%s %s, and the median commit takes %s."
            .formatted(what, Quantities.time(ns), Quantities.time(p50Ns)),
        MORE_WRITERS);
  }

  /** Returns the cause in words, with its host if it has one. */
  public String words() {
    return cause.words + (host == null ? "" : " (" + host + ")");
  }

  /** Returns a limit with the most common cause; empty if no observation has a limit. */
  public static Optional<Limit> mostCommon(List<Observation> observations) {
    List<Limit> all =
        observations.stream().map(Observation::limit).filter(Objects::nonNull).toList();
    return all.stream()
        .max(
            Comparator.comparingLong(
                limit -> all.stream().filter(each -> each.words().equals(limit.words())).count()));
  }

  /** Returns a copy with one more sentence of evidence. */
  public Limit withMoreEvidence(String sentence) {
    return new Limit(cause, evidence + " " + sentence, advice, host);
  }

  /** Returns cause, evidence and advice as a paragraph. */
  public String paragraph() {
    return "Bottleneck: " + details();
  }

  /** Returns the paragraph without its first word. */
  public String details() {
    return words() + ". " + evidence + (advice == null ? "" : " " + advice);
  }
}
