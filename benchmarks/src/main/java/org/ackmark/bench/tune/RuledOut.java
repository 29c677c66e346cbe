package org.ackmark.bench.tune;

/**
 * A log configuration that the tuner rejected, and the reason.
 *
 * @param reason the reason, worded to follow a colon
 * @param p99Ns its 99th percentile of response time; null if it was not tried
 */
record RuledOut(Candidate candidate, String reason, Long p99Ns) {
  static RuledOut untried(Candidate candidate, String reason) {
    return new RuledOut(candidate, reason, null);
  }
}
