package org.ackmark.bench.run;

import java.util.Optional;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.results.model.Arm;

/**
 * One of the builds that a benchmark run compares, optionally with a deliberate slowdown.
 * Immutable.
 *
 * @param against the build of Ackmark, given as a jar or a Git reference; null for the build that
 *     is currently running
 * @param handicap a deliberate slowdown; empty for none
 */
record RunArm(String name, Arm.Role role, String against, Optional<Handicap> handicap) {}
