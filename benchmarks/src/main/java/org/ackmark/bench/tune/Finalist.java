package org.ackmark.bench.tune;

/** A setting that reached the verification, and the rate at which it is verified. */
record Finalist(Candidate candidate, long ratePerSecond) {}
