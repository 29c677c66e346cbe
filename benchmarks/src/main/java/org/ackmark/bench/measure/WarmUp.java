package org.ackmark.bench.measure;

import java.util.Map;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.subject.LogSpec;

/**
 * The length of the warm-up before a log is measured, either fixed or automatic. {@link
 * WarmUpRounds} applies it. Immutable.
 *
 * @param automatic whether the warm-up continues until enough commits were made and the JIT
 *     compiler is idle
 * @param ns the duration of a fixed warm-up, or the minimum duration of an automatic warm-up
 */
public record WarmUp(boolean automatic, long ns) {
  public static final WarmUp AUTO = new WarmUp(true, 0);
  public static final WarmUp NONE = fixed(0);

  /** The usual length on two cores for a single log in a fresh JVM. */
  private static final long COLD_NS = 6_000_000_000L;

  /** The usual length in a JVM that has run the load before. */
  public static final long WARM_NS = 1_000_000_000L;

  /** How long each compared build works in the unmeasured turns before its window. */
  public static final long IN_TURNS_NS = 1_000_000_000L;

  /** HotSpot optimises a method after 5,000 to 15,000 calls, and some run only once for a group. */
  static final long COMMITS = 50_000;

  private static final long SECOND_NS = 1_000_000_000;
  private static final long LAST_ITERATION_NS = 200_000_000;
  private static final long MAX_REST_NS = 10 * SECOND_NS;
  private static final int MAX_FACTOR = 5;
  private static final int MAX_REPLICATED_FACTOR = 3;

  public static WarmUp fixed(long ns) {
    return new WarmUp(false, ns);
  }

  /** Returns a copy that lasts at least this long. */
  public WarmUp atLeast(long minNs) {
    return new WarmUp(automatic, Math.max(ns, minNs));
  }

  /**
   * Returns how long it usually takes on two cores, for estimates.
   *
   * @param coldJvm whether the JVM has not run such a load before
   */
  public long expectedNs(LogSpec log, boolean coldJvm) {
    return automatic ? Math.max(ns, coldJvm ? coldNs(log) : WARM_NS) : ns;
  }

  /** Returns the time after which it ends even if the compiler still works. */
  public long maxNs(LogSpec log, boolean coldJvm) {
    int factor = coldJvm && log.replication().isPresent() ? MAX_REPLICATED_FACTOR : MAX_FACTOR;
    return automatic ? ns + factor * AUTO.expectedNs(log, coldJvm) : ns;
  }

  /**
   * Returns how long the compiler must be idle under load. More code has more rarely called
   * methods, which reach the compiler after longer pauses.
   */
  static long restNs(LogSpec log, boolean coldJvm) {
    if (coldJvm && log.replication().isPresent()) {
      return Math.min(MAX_REST_NS, coldNs(log) / 8);
    }
    return (coldJvm && log.provider().isPresent() ? 3 : 1) * WarmUpRounds.REST_NS;
  }

  /** Each replica in its own process compiles the same code again, and Ratis brings gRPC. */
  private static long coldNs(LogSpec log) {
    if (log.replication().isEmpty()) {
      return COLD_NS;
    }
    if (log.name().equals(LogSpec.RATIS)) {
      return 150 * SECOND_NS;
    }
    return (log.replication().get().placement() == Placement.ONE_PROCESS ? 20 : 40) * SECOND_NS;
  }

  /** Returns the length of its last part, which is metered like a window to warm that code too. */
  public long lastIterationNs() {
    return automatic ? LAST_ITERATION_NS : Math.min(LAST_ITERATION_NS, ns / 4);
  }

  /** Adds it to a stored plan, under a name such as {@code warmUp}. */
  public void putInto(Map<String, Object> tree, String name) {
    tree.put(name + "Ns", ns);
    if (automatic) {
      tree.put(name, "auto");
    }
  }
}
