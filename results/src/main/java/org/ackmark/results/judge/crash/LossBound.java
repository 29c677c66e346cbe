package org.ackmark.results.judge.crash;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;

/**
 * An upper bound on the acknowledged commits that a crash may lose. It expresses either a user's
 * requirement or a system's guarantee. The bound limits the number, the time span and the total
 * size of the lost commits. Each of these limits can be {@link #UNLIMITED}. Immutable.
 *
 * <p>This type is never serialised. The result files store loss limits in various fields, which are
 * converted to this type so that all limits are compared and formatted consistently.
 *
 * @param commits the maximum number of lost commits
 * @param ns the maximum time from the oldest lost commit to the newest
 * @param bytes the maximum size of the lost commits
 */
public record LossBound(long commits, long ns, long bytes) {
  public static final long UNLIMITED = Long.MAX_VALUE;
  public static final LossBound NOTHING = new LossBound(0, 0, 0);
  public static final LossBound ANYTHING = new LossBound(UNLIMITED, UNLIMITED, UNLIMITED);

  /** Makes every bound that allows no commit or no byte equal to {@link #NOTHING}. */
  public LossBound {
    Checks.atLeast(0, "commits", commits);
    Checks.atLeast(0, "ns", ns);
    Checks.atLeast(0, "bytes", bytes);
    if (commits == 0 || bytes == 0) {
      commits = 0;
      ns = 0;
      bytes = 0;
    }
  }

  /**
   * Returns a bound on time and size as records store it: null means no limit, and a time of 0
   * means that nothing may be lost.
   */
  public static LossBound of(Long ns, Long bytes) {
    return limit(ns) == 0 ? NOTHING : of(null, ns, bytes);
  }

  /** Returns a bound on number, time and size. Null means no limit. */
  public static LossBound of(Long commits, Long ns, Long bytes) {
    return new LossBound(limit(commits), limit(ns), limit(bytes));
  }

  public static LossBound ofTime(long ns) {
    return of(null, ns, null);
  }

  public static LossBound ofBytes(long bytes) {
    return of(null, bytes);
  }

  /**
   * Returns the loss that a log's guarantee allows in a kind of crash.
   *
   * @param window the bound that it states for crashes that its guarantee does not cover
   */
  public static LossBound promised(Guarantee guarantee, LossBound window, CrashClass crash) {
    return crash.coveredBy(guarantee) ? NOTHING : window;
  }

  /**
   * Returns what holds if W of N replicas acknowledge, each within this bound. A replica that
   * catches up writes old records, so the limit in time holds only if none can lag.
   */
  public LossBound onReplicas(int n, int w) {
    return w < n ? new LossBound(commits, UNLIMITED, bytes) : this;
  }

  /** Returns what so many independent logs lose together, if each is within this bound. */
  public LossBound onShards(int shards) {
    return new LossBound(times(commits, shards), ns, times(bytes, shards));
  }

  private static long times(long limit, int factor) {
    return limit > UNLIMITED / factor ? UNLIMITED : limit * factor;
  }

  /** Returns what each of so many logs may lose, so that together they are within this bound. */
  public LossBound perShard(int shards) {
    return new LossBound(
        commits == UNLIMITED ? commits : commits / shards,
        ns,
        bytes == UNLIMITED ? bytes : bytes / shards);
  }

  private static long limit(Long stored) {
    return stored == null ? UNLIMITED : stored;
  }

  /** Returns the time limit as records store it: null if there is none. */
  public Long nsOrNull() {
    return ns == UNLIMITED ? null : ns;
  }

  /** Returns the time limit as the knob {@link CrashedLog#LOSS_WINDOW} stores it. */
  public Object knob() {
    return ns == UNLIMITED ? "unlimited" : ns;
  }

  /** Returns the size limit as records store it: null if there is none. */
  public Long bytesOrNull() {
    return bytes == UNLIMITED ? null : bytes;
  }

  public boolean isNothing() {
    return equals(NOTHING);
  }

  /** Returns whether there is any limit. */
  public boolean isLimited() {
    return !equals(ANYTHING);
  }

  /** Returns whether this bound is at least as strict as the other. */
  public boolean within(LossBound other) {
    return other.allows(commits, ns, bytes);
  }

  /** Returns whether a loss of this number, time span and size exceeds no limit. */
  public boolean allows(long lostCommits, long lostNs, long lostBytes) {
    return lostCommits == 0 || lostCommits <= commits && lostNs <= ns && lostBytes <= bytes;
  }

  /** Returns the bound for a table's cell: {@code 20 ms/4 MiB}. */
  public String cell() {
    return isNothing()
        ? Terms.NO_LOSS
        : isLimited() ? Terms.lossLimits(limits()) : Terms.UNBOUNDED_LOSS;
  }

  /** Returns the bound for a sentence, after "may lose": {@code 20 ms and 4 MiB}. */
  public String inWords() {
    return isLimited() ? String.join(" and ", limits()) : "any number of writes";
  }

  private List<String> limits() {
    if (isNothing()) {
      return List.of("nothing");
    }
    List<String> limits = new ArrayList<>();
    if (commits != UNLIMITED) {
      limits.add(Quantities.count(commits, "commit"));
    }
    if (ns != UNLIMITED) {
      limits.add(Quantities.exactTime(ns));
    }
    if (bytes != UNLIMITED) {
      limits.add(Quantities.size(bytes));
    }
    return List.copyOf(limits);
  }
}
