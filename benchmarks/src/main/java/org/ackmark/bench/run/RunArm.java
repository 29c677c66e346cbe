package org.ackmark.bench.run;

import java.util.Optional;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.results.Arm;

/**
 * One of the builds or configurations (arms) that a benchmark run compares. Immutable.
 *
 * @param against the build, as a jar or a git reference; null for this one
 * @param handicap a deliberate slowdown; empty for none
 */
record RunArm(String name, Arm.Role role, String against, Optional<Handicap> handicap) {}
