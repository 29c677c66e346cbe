package org.ackmark.bench.replicas.spec;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.input.Label;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.ratis.RatisReads;
import org.ackmark.quorum.ratis.RatisSync;
import org.ackmark.results.model.Zoning;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;

/**
 * The replication settings of a measured log or store: protocol, quorum, placement, network
 * conditions and injected fault. The type of log that each replica uses (the log variant) also
 * affects the results, but is specified separately. Immutable.
 *
 * @param quorum the replica count N, the read quorum R, the write quorum W, and whether a replica
 *     acknowledges a write once it is received, written or synced
 * @param ratis how Ratis syncs and reads; null unless the protocol is {@link Protocol#RATIS}
 * @param hedge how long a register read waits for the first R replicas before it queries the
 *     others; null to query all replicas immediately
 */
@RecordBuilder
public record Replication(
    Protocol protocol,
    Quorum quorum,
    Placement placement,
    Link link,
    Fault fault,
    RatisModes ratis,
    Hedge hedge)
    implements ReplicationBuilder.With {
  /** The label of an unreplicated log. */
  public static final String NONE = "none";

  private static final Pattern W_OF_N = Pattern.compile("([0-9]{1,4}) *of *([0-9]{1,4})");
  private static final Pattern NUMBERS = Pattern.compile("([0-9]{1,3})/([0-9]{1,3})/([0-9]{1,3})");
  private static final Pattern LABEL =
      Pattern.compile(
          "([a-z]+)-([0-9])-([0-9])-([0-9])-([a-z]+)(?:-(forced|async-flush|unsafe-flush|in-memory))?(?:-(default)-reads)?(?:-hedged-(p?[0-9]+[a-z]*))?(?:-([a-z-]+))?");

  /**
   * Checks that the components are compatible.
   *
   * @throws IllegalArgumentException for a log if R is not N − W + 1, which is what a new leader
   *     reads; for a bandwidth unless the replicas are in namespaces, whose links this program can
   *     limit; for Ratis without a majority, on other machines, or with a fault that does not
   *     affect it; for hedged reads if all replicas must answer anyway
   */
  public Replication {
    if (protocol == Protocol.LOG && quorum.r() != quorum.n() - quorum.w() + 1) {
      throw new IllegalArgumentException(
          "r=%s, but a replicated log with n=%s w=%s requires r=%s, the number of replicas that a new leader reads"
              .formatted(quorum.r(), quorum.n(), quorum.w(), quorum.n() - quorum.w() + 1));
    }
    if (link.layout() != null) {
      requireOfZones(protocol, placement, link, fault);
    }
    if (link.bandwidthBytesPerSecond() > 0 && placement != Placement.NAMESPACES) {
      throw new IllegalArgumentException(
          "a bandwidth limit, which requires placement 'namespaces', not '"
              + placement.label()
              + "'");
    }
    boolean own = placement == Placement.PROCESSES || placement == Placement.NAMESPACES;
    if (fault != Fault.NONE && !(own && quorum.n() > 1)) {
      throw new IllegalArgumentException(
          "fault '%s', which requires at least 2 replicas in separate processes or namespaces"
              .formatted(fault.label()));
    }
    if (hedge != null && !canHedge(protocol, quorum)) {
      throw new IllegalArgumentException(
          "protocol '%s' with r=%s n=%s, but hedged reads require protocol abd or lww with r < n"
              .formatted(protocol.label(), quorum.r(), quorum.n()));
    }
    if (link.emulated() && placement == Placement.ONE_PROCESS) {
      throw new IllegalArgumentException(
          "network delay or message loss, but the placement 'one-process' has no network links");
    }
    if ((protocol == Protocol.RATIS) != (ratis != null)) {
      throw new IllegalArgumentException("ratis=" + ratis + " with protocol=" + protocol);
    }
    if (ratis != null) {
      requireOfRatis(quorum, ratis.sync());
      requireReached(placement, link, fault);
    }
    if (protocol == Protocol.ETCD) {
      requireFitForEtcd(quorum, placement, link, fault);
    }
  }

  /** Throws an {@link IllegalArgumentException} unless etcd can be measured in this way. */
  private static void requireFitForEtcd(
      Quorum quorum, Placement placement, Link link, Fault fault) {
    Numbers majority = Numbers.majority(quorum.n());
    if (!quorum.equals(majority.at(Level.SYNCED))) {
      throw new IllegalArgumentException(
          "r=%s w=%s level=%s, but etcd always syncs on a majority: for n=%s, use level 'synced' and quorum %s/%s/%s"
              .formatted(
                  quorum.r(),
                  quorum.w(),
                  Label.of(quorum.level()),
                  quorum.n(),
                  majority.n(),
                  majority.r(),
                  majority.w()));
    }
    if (placement != Placement.PROCESSES) {
      throw new IllegalArgumentException(
          "placement '%s', but protocol 'etcd' runs only as local processes: use --processes %s"
              .formatted(placement.label(), quorum.n()));
    }
    if (link.emulated() || fault != Fault.NONE) {
      throw new IllegalArgumentException(
          "network delay, message loss or an injected fault, which protocol 'etcd' does not"
              + " support");
    }
  }

  /** Ratis opens its own files and connections, which this program can't delay or authenticate. */
  private static void requireReached(Placement placement, Link link, Fault fault) {
    if (placement == Placement.NAMESPACES || placement == Placement.HOSTS) {
      throw new IllegalArgumentException(
          "placement '%s', but replicas of protocol 'ratis' do not authenticate each other, so they"
                  .formatted(placement.label())
              + " must run on one machine: use loopback or processes");
    }
    if (link.emulated()) {
      throw new IllegalArgumentException(
          "delay or message loss, which protocol 'ratis' does not support");
    }
    if (fault == Fault.SLOW) {
      throw new IllegalArgumentException(
          "fault 'slow', which protocol 'ratis' does not support: use fault 'down' or 'back'");
    }
  }

  private static void requireOfRatis(Quorum quorum, RatisSync sync) {
    Numbers majority = Numbers.majority(quorum.n());
    if (quorum.w() != majority.w || quorum.r() != majority.r) {
      throw new IllegalArgumentException(
          "r=%s w=%s, but with n=%s protocol 'ratis' always uses a majority: %s/%s/%s"
              .formatted(quorum.r(), quorum.w(), quorum.n(), majority.n, majority.r, majority.w));
    }
    if (sync == RatisSync.IN_MEMORY && quorum.n() == 1) {
      throw new IllegalArgumentException(
          "sync 'in-memory' with n=1: a single in-memory Ratis replica never acknowledges a write");
    }
    if (quorum.level() != sync.level()) {
      throw new IllegalArgumentException(
          "level '%s', but Ratis sync mode '%s' acknowledges writes at level '%s'"
              .formatted(Label.of(quorum.level()), Label.of(sync), Label.of(sync.level())));
    }
  }

  private static void requireOfZones(
      Protocol protocol, Placement placement, Link link, Fault fault) {
    if (protocol != Protocol.LOG) {
      throw new IllegalArgumentException(
          "zones with protocol '%s', but only protocol 'log' supports zones"
              .formatted(protocol.label()));
    }
    if (link.delayNs() > 0 || link.bandwidthBytesPerSecond() > 0 || fault != Fault.NONE) {
      throw new IllegalArgumentException(
          "zones together with a delay, bandwidth or fault setting: remove that setting, because"
              + " zones define their own network links and failures");
    }
    boolean emulated = link.layout().emulated();
    if (placement == Placement.ONE_PROCESS || emulated == (placement == Placement.HOSTS)) {
      throw new IllegalArgumentException(
          "placement '%s', but %s"
              .formatted(
                  placement.label(),
                  emulated
                      ? "emulated zones require processes or namespaces"
                      : "zones from a hosts file require placement 'hosts'"));
    }
  }

  /** Returns a copy whose replicas are placed in zones; null for none. */
  public Replication in(Layout layout) {
    return withLink(link.in(layout));
  }

  /** Returns the zones of the replicas as results store them; empty if they have none. */
  public Optional<Zoning> zoning() {
    return Optional.ofNullable(link.layout()).map(layout -> layout.zoning(quorum.w()));
  }

  /** Returns whether its fault kills a replica that each write needs. */
  public boolean losesQuorum() {
    return (fault == Fault.DOWN || fault == Fault.BACK) && quorum.w() == quorum.n();
  }

  public Replication at(Level level) {
    return withQuorum(new Quorum(quorum.n(), quorum.r(), quorum.w(), level));
  }

  /** Returns whether reads can be hedged: only those of registers with R below N. */
  public boolean canHedge() {
    return canHedge(protocol, quorum);
  }

  private static boolean canHedge(Protocol protocol, Quorum quorum) {
    return (protocol == Protocol.ABD || protocol == Protocol.LWW) && quorum.r() < quorum.n();
  }

  /** Returns whether Apache Ratis or etcd keeps each replica's log, in place of a variant. */
  public boolean onEngine() {
    return protocol.isEngine();
  }

  public record Numbers(int n, int r, int w) {
    /**
     * Parses a text such as {@code 3/2/2} for N, R and W, or {@code 2 of 3}.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    public static Numbers parse(String text) {
      Matcher matcher = NUMBERS.matcher(slashed(text));
      if (!matcher.matches()) {
        throw new IllegalArgumentException("must be N/R/W, such as 3/2/2, not '" + text + "'");
      }
      Numbers numbers = new Numbers(number(matcher, 1), number(matcher, 2), number(matcher, 3));
      try {
        numbers.at(Level.SYNCED);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "must have N from 1 to %s, and R and W from 1 to N, but is '%s'"
                .formatted(Quorum.MOST_REPLICAS, text),
            e);
      }
      return numbers;
    }

    /**
     * Rewrites {@code W of N} as N/R/W, with the least R that sees each write; keeps other texts.
     */
    public static String slashed(String text) {
      Matcher words = W_OF_N.matcher(text.strip());
      if (!words.matches()) {
        return text;
      }
      int w = number(words, 1);
      int n = number(words, 2);
      return n + "/" + Math.max(1, n - w + 1) + "/" + w;
    }

    /** Returns the numbers that Ratis uses. */
    public static Numbers majority(int n) {
      return new Numbers(n, n / 2 + 1, n / 2 + 1);
    }

    public Quorum at(Level level) {
      return new Quorum(n, r, w, level);
    }
  }

  private static int number(Matcher matcher, int group) {
    return Integer.parseInt(matcher.group(group));
  }

  /**
   * Returns the replication with that {@link #label}, with unchanged links and without a fault;
   * empty for {@link #NONE}. For a name that a user typed, see {@link #parse}.
   */
  public static Optional<Replication> labelled(String label) {
    return parse(label, Placement.ONE_PROCESS);
  }

  /**
   * Like {@link #labelled}, but a name without a placement gets the given one.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  public static Optional<Replication> parse(String label, Placement unnamed) {
    if (label.equals(NONE)) {
      return Optional.empty();
    }
    Matcher matcher = LABEL.matcher(label);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "is "
              + label
              + ", must be like log-3-2-2-synced (PROTOCOL-N-R-W-LEVEL); you can append a placement"
              + " (log-3-2-2-synced-processes) or a Ratis sync mode (ratis-3-2-2-synced-forced)");
    }
    Protocol protocol = constant(Protocol.values(), matcher.group(1));
    Level level = constant(Level.values(), matcher.group(5));
    String numbers = String.join("/", matcher.group(2), matcher.group(3), matcher.group(4));
    Quorum quorum = Numbers.parse(numbers).at(level);
    Placement usual = protocol == Protocol.ETCD ? Placement.PROCESSES : unnamed;
    Placement placement =
        matcher.group(9) == null ? usual : constant(Placement.values(), matcher.group(9));
    Hedge hedge = Optional.ofNullable(matcher.group(8)).flatMap(Hedge::parse).orElse(null);
    RatisModes ways = ways(protocol, level, matcher.group(6), matcher.group(7));
    return Optional.of(
        new Replication(protocol, quorum, placement, Link.PLAIN, Fault.NONE, ways, hedge));
  }

  private static RatisModes ways(Protocol protocol, Level level, String sync, String reads) {
    if (protocol != Protocol.RATIS && sync == null && reads == null) {
      return null;
    }
    return new RatisModes(
        sync == null ? RatisModes.safest(level) : constant(RatisSync.values(), sync),
        reads == null ? RatisReads.LINEARIZABLE : constant(RatisReads.values(), reads));
  }

  private static <E extends Enum<E>> E constant(E[] constants, String label) {
    return Arrays.stream(constants)
        .filter(constant -> Label.of(constant).equals(label))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'%s' is not valid in a replication name such as log-3-2-2-synced; expected one of %s"
                    .formatted(label, List.of(constants).toString().toLowerCase(Locale.ROOT))));
  }

  /**
   * Returns a label for file names, such as {@code log-3-2-2-synced}, {@code
   * log-3-2-2-synced-processes} or {@code ratis-3-2-2-synced-forced}.
   */
  public String label() {
    String numbers = "%s-%s-%s".formatted(quorum.n(), quorum.r(), quorum.w());
    String ways = ratis == null ? "" : "-" + ratis.label();
    String hedged = hedge == null ? "" : "-hedged-" + hedge.label();
    String where = placement == Placement.ONE_PROCESS ? "" : "-" + placement.label() + link.label();
    String happens = fault == Fault.NONE ? "" : "-" + fault.label();
    String level = Label.of(quorum.level());
    return protocol.label() + "-" + numbers + "-" + level + ways + hedged + where + happens;
  }

  /** Returns what an acknowledged write survives if the crash hits all replicas at once. */
  public Guarantee guarantee(Variant variant) {
    Level level = quorum.level();
    return level == variant.level() && !onEngine() ? variant.guarantee() : level.guarantee();
  }

  /**
   * Returns whether each key is linearizable, provided that no more replicas fail than the quorum
   * allows. A store on the replicated log is linearizable because the leader serves both reads and
   * writes. ABD requires overlapping quorums, and Ratis requires its linearizable read mode. etcd
   * is always linearizable, and last writer wins never is.
   */
  public boolean linearizable() {
    return switch (protocol) {
      case LOG, ETCD -> true;
      case RATIS -> ratis.linearizable();
      case ABD -> quorum.meets();
      case LWW -> false;
    };
  }

  /** Returns the components under the names that results use. */
  public Map<String, Object> parameters() {
    Map<String, Object> parameters =
        new org.ackmark.results.model.Replication(
                protocol.label(),
                quorum.n(),
                quorum.r(),
                quorum.w(),
                quorum.level().name(),
                placement.label())
            .parameters();
    parameters.putAll(link.parameters());
    zoning().ifPresent(zones -> parameters.putAll(zones.parameters()));
    if (ratis != null) {
      parameters.put(org.ackmark.results.model.Replication.SYNC, Label.of(ratis.sync()));
      if (!ratis.linearizable()) {
        parameters.put(org.ackmark.results.model.Replication.READS, Label.of(ratis.reads()));
      }
    }
    if (hedge != null) {
      parameters.put(org.ackmark.results.model.Replication.HEDGING, hedge.label());
    }
    if (fault != Fault.NONE) {
      parameters.put(org.ackmark.results.model.Fault.PARAMETER, fault.label());
    }
    return parameters;
  }
}
