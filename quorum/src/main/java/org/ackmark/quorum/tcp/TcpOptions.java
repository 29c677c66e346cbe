package org.ackmark.quorum.tcp;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a node's network; immutable.
 *
 * @param cluster the name of the cluster; nodes of another cluster are refused
 * @param session the session name that this node sends to other nodes when it connects; a node
 *     takes part in only one session at a time
 * @param trust the authentication settings
 */
public record TcpOptions(String cluster, String session, Trust trust, Bounds bounds, Times times) {

  /**
   * The credentials with which nodes authenticate each other.
   *
   * @param secret the secret that all nodes share; empty only if no other machine can connect
   * @param tls the keys for TLS; empty to send unencrypted. A node with keys refuses nodes without
   */
  public record Trust(Optional<Secret> secret, Optional<Tls> tls) {
    Secret proving() {
      return secret.orElseGet(Secret::none);
    }
  }

  /**
   * Limits on the memory that other nodes can use.
   *
   * @param payloadBytes the longest message; must be enough for the largest record
   * @param queuedBytes the maximum number of bytes that wait for one slow peer; further messages
   *     are dropped
   * @param callers the maximum number of incoming connections at a time
   */
  public record Bounds(int payloadBytes, int queuedBytes, int callers) {
    /** Limits that allow a record of 64 MiB. */
    public static final Bounds DEFAULTS = new Bounds(66 << 20, 32 << 20, 256);
  }

  /**
   * Network timeouts.
   *
   * @param handshake limit for a handshake
   * @param connect limit for a connection attempt
   * @param longestRetry longest wait between two attempts to reach a peer
   * @param forget time after which no reply to a request is expected; a connection that is silent
   *     for as long ends
   * @param silence time without a heartbeat after which a peer counts as unreachable and is
   *     connected to again; it is announced to peers, which send several heartbeats within it
   */
  public record Times(
      Duration handshake,
      Duration connect,
      Duration longestRetry,
      Duration forget,
      Duration silence) {
    /** Limits for nodes in one data centre. */
    public static final Times DEFAULTS =
        new Times(
            Duration.ofSeconds(5),
            Duration.ofSeconds(2),
            Duration.ofSeconds(1),
            Duration.ofSeconds(30));

    /** Validates the heartbeat timeout, {@code silence}. */
    public Times {
      if (silence.toMillis() < 1) {
        throw new IllegalArgumentException(
            "silence=" + silence + ": the heartbeat timeout must be at least 1 ms");
      }
    }

    /** Creates the timeouts with a heartbeat timeout of four seconds. */
    public Times(Duration handshake, Duration connect, Duration longestRetry, Duration forget) {
      this(handshake, connect, longestRetry, forget, Duration.ofSeconds(4));
    }

    /** Returns a copy with the given handshake timeout. */
    public Times withHandshake(Duration value) {
      return new Times(value, connect, longestRetry, forget, silence);
    }

    /** Returns a copy with the given request timeout. */
    public Times withForget(Duration value) {
      return new Times(handshake, connect, longestRetry, value, silence);
    }

    /** Returns a copy with the given heartbeat timeout. */
    public Times withSilence(Duration value) {
      return new Times(handshake, connect, longestRetry, forget, value);
    }
  }

  /** Returns the default settings for a cluster, without a secret and without keys. */
  public static TcpOptions of(String cluster) {
    Trust nobody = new Trust(Optional.empty(), Optional.empty());
    return new TcpOptions(cluster, "", nobody, Bounds.DEFAULTS, Times.DEFAULTS);
  }

  /** Returns a copy for a session. */
  public TcpOptions withSession(String value) {
    return new TcpOptions(cluster, value, trust, bounds, times);
  }

  /** Returns a copy with a secret. */
  public TcpOptions withSecret(Secret value) {
    return withTrust(new Trust(Optional.of(value), trust.tls));
  }

  /** Returns a copy with keys for TLS. */
  public TcpOptions withTls(Tls value) {
    return withTrust(new Trust(trust.secret, Optional.of(value)));
  }

  private TcpOptions withTrust(Trust value) {
    return new TcpOptions(cluster, session, value, bounds, times);
  }

  /** Returns a copy with other memory limits. */
  public TcpOptions withBounds(Bounds value) {
    return new TcpOptions(cluster, session, trust, value, times);
  }

  /** Returns a copy with the given timeouts. */
  public TcpOptions withTimes(Times value) {
    return new TcpOptions(cluster, session, trust, bounds, value);
  }
}
