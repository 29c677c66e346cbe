package org.ackmark.bench.tune;

/**
 * A log configuration selected for the tuner's final verification, and the commit rate at which to
 * test it.
 */
record Finalist(Candidate candidate, long ratePerSecond) {}
