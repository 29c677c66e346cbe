package org.ackmark.results.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The replication settings of a benchmark: protocol, replica count, quorums, durability level and
 * placement. Immutable.
 *
 * @param protocol the replication protocol
 * @param replicas the number of replicas (N)
 * @param readQuorum the number of replicas that must answer a read (R)
 * @param writeQuorum the number of replicas that must acknowledge a write (W)
 * @param level the durability level that a write must reach on each of those W replicas
 * @param placement where the replicas are
 */
public record Replication(
    String protocol,
    int replicas,
    int readQuorum,
    int writeQuorum,
    String level,
    String placement) {
  private static final String PROTOCOL = "protocol";
  private static final String REPLICAS = "replicas";
  private static final String READ_QUORUM = "readQuorum";
  private static final String WRITE_QUORUM = "writeQuorum";
  private static final String LEVEL = "level";

  /** The name of the setting that says where the replicas are. */
  public static final String PLACEMENT = "placement";

  /** The name of the setting for the sync mode; only engines with several modes have it. */
  public static final String SYNC = "sync";

  /** The name of the setting for the read mode; present only if reads are not linearizable. */
  public static final String READS = "reads";

  /**
   * The name of the setting for the delay after which a read also asks the replicas beyond its
   * quorum; absent if it asks them at once.
   */
  public static final String HEDGING = "hedging";

  /** The name of the setting for the emulated delay of each message; absent if there is none. */
  public static final String DELAY = "emulatedDelayNs";

  /** The name of the setting for the share of dropped messages; absent if none are. */
  public static final String MESSAGE_LOSS = "emulatedLossPercent";

  /** The name of the setting for the limit of each link; absent if there is none. */
  public static final String BANDWIDTH = "linkBytesPerSecond";

  /** The placement of a point that names none: one process, without TCP. */
  public static final String ONE_PROCESS = "one-process";

  /** The names of the settings in which replicated points of the same work differ. */
  public static final List<String> AXES =
      Stream.concat(
              Stream.of(PROTOCOL, REPLICAS, READ_QUORUM, WRITE_QUORUM, LEVEL, SYNC, READS, HEDGING),
              Zoning.AXES.stream())
          .toList();

  /** The levels, weakest first. */
  public static final List<String> LEVELS = List.of("RECEIVED", "WRITTEN", "SYNCED");

  /** Returns the replication of a point; empty if it is not replicated. */
  public static Optional<Replication> of(Point point) {
    Map<String, Object> values = point.params().values();
    if (values.get(PROTOCOL) instanceof String protocol
        && values.get(REPLICAS) instanceof Long n
        && values.get(READ_QUORUM) instanceof Long r
        && values.get(WRITE_QUORUM) instanceof Long w
        && values.get(LEVEL) instanceof String level) {
      String placement = values.getOrDefault(PLACEMENT, ONE_PROCESS).toString();
      return Optional.of(
          new Replication(
              protocol,
              Math.toIntExact(n),
              Math.toIntExact(r),
              Math.toIntExact(w),
              level,
              placement));
    }
    return Optional.empty();
  }

  /**
   * Returns the protocol of a point with its sync and read modes; empty if it is not replicated.
   */
  public static String protocolOf(Point point) {
    return of(point).map(replication -> replication.protocol + ways(point)).orElse("");
  }

  /**
   * Returns a space followed by the quorum in the given form, and the modes; empty if the point is
   * not replicated.
   */
  public static String labelOf(Point point, Function<Replication, String> form) {
    String emulated = Zoning.of(point).filter(Zoning::emulated).isPresent() ? " (emulated)" : "";
    return of(point)
        .map(replication ->
            " " + form.apply(replication) + ways(point) + Links.of(point).words() + emulated)
        .orElse("");
  }

  /** Returns what is emulated on the links between replicas; empty if nothing is. */
  public static String linkOf(Point point) {
    return Links.of(point).words().replaceFirst("^, ", "");
  }

  /**
   * Returns the delay after which a point's reads ask further replicas; empty if they do at once.
   */
  public static Optional<String> hedgingOf(Point point) {
    return point.params().text(HEDGING);
  }

  private static String ways(Point point) {
    return point.params().text(SYNC).map(sync -> " " + sync).orElse("")
        + point.params().text(READS).map(reads -> " " + reads + "-reads").orElse("")
        + hedgingOf(point).map(delay -> " hedged-" + delay).orElse("")
        + Zoning.of(point).map(zones -> ", " + zones.words()).orElse("");
  }

  /**
   * Returns how many of N replicas may come back without their copies while nothing acknowledged is
   * lost. Any W replicas, such as those that start the next leader, include 2W - N that
   * acknowledged a record, and one of these must still have it.
   */
  public static int mayForget(int n, int w) {
    return Math.max(0, 2 * w - n - 1);
  }

  /**
   * Returns how many of N machines may stay away or reboot while nothing is lost and a leader can
   * start, which takes max(W, N - W + 1) replicas.
   */
  public static int mayFail(int n, int w, boolean synced) {
    return Math.min(n - w, synced ? w - 1 : mayForget(n, w));
  }

  public Map<String, Object> parameters() {
    Map<String, Object> parameters = new LinkedHashMap<>();
    parameters.put(PROTOCOL, protocol);
    parameters.put(REPLICAS, replicas);
    parameters.put(READ_QUORUM, readQuorum);
    parameters.put(WRITE_QUORUM, writeQuorum);
    parameters.put(LEVEL, level);
    if (!placement.equals(ONE_PROCESS)) {
      parameters.put(PLACEMENT, placement);
    }
    return parameters;
  }

  /** Returns the quorum and the level for people, such as {@code 2 of 3 synced}. */
  public String words() {
    return Phrases.joined(
        " ", Terms.quorum(writeQuorum, replicas), unusualReads(), level.toLowerCase(Locale.ROOT));
  }

  /** Returns a phrase such as {@code R=1}; nothing if R is the least that meets every write. */
  public String unusualReads() {
    return readQuorum + writeQuorum == replicas + 1 ? "" : "R=" + readQuorum;
  }

  /** Returns N, R, W and the level as identifiers have them, such as {@code 3/2/2 SYNCED}. */
  public String label() {
    return replicas + "/" + readQuorum + "/" + writeQuorum + " " + level;
  }

  /** Returns how many machines of a point may fail, given its guarantee; 0 without replicas. */
  public static int mayFail(Point point) {
    boolean synced = point.guarantee() == Guarantee.POWER_LOSS;
    return of(point).map(on -> mayFail(on.replicas, on.writeQuorum, synced)).orElse(0);
  }

  /** Returns how many of a point's replicas run on the measuring machine; 1 if it has none. */
  public static int sharingMachine(Point point) {
    return of(point).filter(on -> !on.placement.equals("hosts")).map(on -> on.replicas).orElse(1);
  }
}
