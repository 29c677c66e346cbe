package org.ackmark.bench.run;

import java.util.Optional;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.results.Arm;

/**
 * An arm to measure. Immutable.
 *
 * @param against the build, as a jar or a git reference; null for this one
 * @param handicap what slows it on purpose
 */
record RunArm(String name, Arm.Role role, String against, Optional<Handicap> handicap) {}
