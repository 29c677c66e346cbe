package org.ackmark.quorum.register;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;

/**
 * The settings of a coordinator that reads and writes replicated registers. All coordinators of a
 * replica must name the same replicas. Those that access the same key must also use the same
 * protocol, and compatible quorums. Immutable.
 *
 * @param replicas the N nodes that hold every key, in order of preference
 * @param quorum how many replicas must answer
 * @param protocol how writes are ordered
 * @param repair the read repair mode; must be {@link ReadRepair#WRITE_BACK} if the protocol is
 *     {@link Protocol#ABD}
 * @param handoff the hinted handoff settings, for writes that a replica has missed
 * @param hedging whether all replicas are asked at once
 * @param timeout the time after which an operation fails if it has not ended
 * @param retry time without an answer after which a replica is asked again. Zero disables retries,
 *     so a lost message is not sent again
 */
public record RegisterOptions(
    List<NodeId> replicas,
    Quorum quorum,
    Protocol protocol,
    ReadRepair repair,
    Handoff handoff,
    Hedging hedging,
    Duration timeout,
    Duration retry) {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(1);

  /** Checks that the values are consistent. */
  public RegisterOptions {
    replicas = List.copyOf(replicas);
    Objects.requireNonNull(protocol, "protocol");
    Objects.requireNonNull(hedging, "hedging");
    require(replicas.size() == quorum.n(), "replicas=" + replicas + " n=" + quorum.n());
    require(
        replicas.stream().map(NodeId::number).distinct().count() == quorum.n(),
        "replicas=" + replicas + ": two replicas have the same number");
    require(!timeout.isNegative() && !timeout.isZero(), "timeout=" + timeout);
    require(!retry.isNegative(), "retry=" + retry);
    require(
        protocol != Protocol.ABD || repair == ReadRepair.WRITE_BACK,
        "protocol=ABD repair=" + repair + ": ABD requires repair=WRITE_BACK");
    require(
        handoff.mode() != Handoff.Mode.SLOPPY
            || handoff.fallbacks().stream().noneMatch(replicas::contains),
        "fallbacks="
            + handoff.fallbacks()
            + ": a sloppy quorum's fallback must not be a replica, because its hint would not be an"
            + " extra copy");
  }

  private static void require(boolean valid, String message) {
    if (!valid) {
      throw new IllegalArgumentException(message);
    }
  }

  /**
   * Returns options for multi-writer ABD: all replicas are asked at once, no hints, timeout 1 s, no
   * retries.
   */
  public static RegisterOptions abd(List<NodeId> replicas, Quorum quorum) {
    return of(replicas, quorum, Protocol.ABD, ReadRepair.WRITE_BACK);
  }

  /**
   * Returns options for last-writer-wins: all replicas are asked at once, no hints, timeout 1 s, no
   * retries.
   */
  public static RegisterOptions lww(List<NodeId> replicas, Quorum quorum, ReadRepair repair) {
    return of(replicas, quorum, Protocol.LWW, repair);
  }

  private static RegisterOptions of(
      List<NodeId> replicas, Quorum quorum, Protocol protocol, ReadRepair repair) {
    return new RegisterOptions(
        replicas,
        quorum,
        protocol,
        repair,
        Handoff.none(),
        new Hedging.AllAtOnce(),
        DEFAULT_TIMEOUT,
        Duration.ZERO);
  }

  /** Returns a copy with the given hinted handoff settings. */
  public RegisterOptions withHandoff(Handoff value) {
    return new RegisterOptions(replicas, quorum, protocol, repair, value, hedging, timeout, retry);
  }

  /** Returns a copy with the given hedging policy. */
  public RegisterOptions withHedging(Hedging value) {
    return new RegisterOptions(replicas, quorum, protocol, repair, handoff, value, timeout, retry);
  }

  /** Returns a copy with another timeout. */
  public RegisterOptions withTimeout(Duration value) {
    return new RegisterOptions(replicas, quorum, protocol, repair, handoff, hedging, value, retry);
  }

  /** Returns a copy with another retry time, for a network that loses messages. */
  public RegisterOptions withRetry(Duration value) {
    return new RegisterOptions(
        replicas, quorum, protocol, repair, handoff, hedging, timeout, value);
  }

  /**
   * Whether reads and writes of a key are linearizable: there is an order in which each read
   * returns the latest write and which keeps the order of operations that did not overlap. This
   * also requires replicas that never lose acknowledged writes; see {@link
   * Quorum#meetsAfterAmnesia}.
   */
  public boolean isLinearizable() {
    return protocol == Protocol.ABD && quorum.meets() && handoff.mode() != Handoff.Mode.SLOPPY;
  }
}
