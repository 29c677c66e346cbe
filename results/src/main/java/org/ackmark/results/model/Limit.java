package org.ackmark.results.model;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The bottleneck of a benchmark measurement, with evidence and advice. It was added in version 1.3
 * of the result file format.
 *
 * @param evidence the measurements that show it, in whole sentences
 * @param advice what to try, in a sentence; absent if there is nothing to try
 * @param host the replica whose host has the bottleneck; absent if none stands out. Since 1.4
 * @param also a second cause that matters about as much; absent if there is none. Since 1.10
 */
public record Limit(Cause cause, String evidence, String advice, String host, Cause also) {

  /** The bottlenecks that can be distinguished. */
  public enum Cause implements Labelled {
    SYNC_TIME("the device's sync time", "disk syncs", "syncs"),
    BANDWIDTH("the device's bandwidth", "disk bandwidth", "bytes"),
    /** The replicas on one machine wait for each other's writes and syncs. Since 1.10. */
    SHARED_DISK("the disk that the replicas share", "shared disk", "disk"),
    OPERATION_CAP("the device's IOPS limit", "disk IOPS"),
    OTHER_WRITERS("other writers on the disk", "other writers"),
    SEGMENT_ROLL("segment rollover", "rollover"),
    /** The speed of a core, while others are idle. Since 1.10. */
    ONE_CORE("one core", "one core", "core"),
    /** The number of CPUs. Before 1.10 it also stood for {@link #ONE_CORE}. */
    PROCESSOR("the CPU", "all CPUs", "CPUs"),
    CPU_QUOTA("a CPU quota", "CPU quota"),
    PAUSED_MACHINE("a paused machine", "pauses"),
    JVM_PAUSE("JVM pauses", "GC pauses"),
    COMPILER("the JIT compiler", "JIT"),
    /** The time of a round trip. */
    NETWORK("the network's round trip", "round trip", "trip"),
    LINK_BANDWIDTH("a link's bandwidth", "link"),
    SENDER("the load generator", "sender"),
    QUEUE("the log's queue", "queue"),
    /** The log sustained its rate with low latency. */
    NONE("none", "none"),
    /** There was a bottleneck, but the measurements do not identify it. */
    UNKNOWN("unknown", "unknown");

    private final String words;
    private final String cell;
    private final String inPair;

    Cause(String words, String cell) {
      this(words, cell, cell);
    }

    Cause(String words, String cell, String inPair) {
      this.words = words;
      this.cell = cell;
      this.inPair = inPair;
    }

    public String words() {
      return words;
    }

    public boolean isCpu() {
      return this == ONE_CORE || this == PROCESSOR || this == CPU_QUOTA;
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

  /** Creates a limit with one cause. */
  public Limit(Cause cause, String evidence, String advice, String host) {
    this(cause, evidence, advice, host, null);
  }

  /** Returns this limit together with one that matters about as much. */
  public Limit and(Limit second) {
    String both = evidence.equals(second.evidence) ? evidence : evidence + " " + second.evidence;
    return new Limit(cause, both, advice + " " + second.advice, host, second.cause);
  }

  /** Returns its one or two causes, the larger first. */
  public List<Cause> causes() {
    return also == null ? List.of(cause) : List.of(cause, also);
  }

  /** Returns the causes in words, with the host if it has one. */
  public String words() {
    return cause.words
        + (host == null ? "" : " (" + host + ")")
        + (also == null ? "" : " and " + also.words);
  }

  /** Returns the causes in a word or two. A pair has one order, whichever of them is larger. */
  public String cell() {
    return also == null
        ? cause.cell
        : String.join("+", causes().stream().sorted().map(it -> it.inPair).toList());
  }

  /** Returns the limit that agrees best with the others; empty if no observation has one. */
  public static Optional<Limit> mostCommon(List<Observation> observations) {
    List<Limit> all =
        observations.stream().map(Observation::limit).filter(Objects::nonNull).toList();
    return all.stream()
        .min(Comparator.comparingLong(limit -> all.stream().mapToLong(limit::differences).sum()));
  }

  /** Counts a pair as nearer to each of its causes than these are to each other. */
  private long differences(Limit other) {
    long causes =
        Stream.of(Cause.values())
            .filter(it -> causes().contains(it) != other.causes().contains(it))
            .count();
    return 2 * causes + (Objects.equals(host, other.host) ? 0 : 1);
  }

  /** Returns a copy with one more sentence of evidence. */
  public Limit withMoreEvidence(String sentence) {
    return new Limit(cause, evidence + " " + sentence, advice, host, also);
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
