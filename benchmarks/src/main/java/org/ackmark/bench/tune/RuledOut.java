package org.ackmark.bench.tune;

/**
 * A log configuration that the tuner rejected, and the reason.
 *
 * @param reason the reason, as a phrase that can be printed after the configuration's name and a
 *     colon
 * @param p99Ns the configuration's p99 response time; null if it was not tested
 */
record RuledOut(Candidate candidate, String reason, Long p99Ns) {
  static RuledOut untried(Candidate candidate, String reason) {
    return new RuledOut(candidate, reason, null);
  }
}
