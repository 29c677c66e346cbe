/**
 * Bugs seeded into the log, to see whether the crash lab sees them.
 *
 * <p>{@link org.ackmark.bench.crash.mutant.Mutant} is the catalogue, written in the words of {@link
 * org.ackmark.bench.crash.mutant.Edit}. {@link org.ackmark.bench.crash.mutant.Trials} is a JVM of
 * its own that changes the production classes by {@code java.lang.classfile}, one mutant after the
 * other. A mutant that survives is a hole in the lab.
 *
 * <p>{@code MutantIT} prints what caught each. Bugs that do no harm alone are not in the catalogue,
 * because something else covers for them: a cut that frees nothing (its epoch hides the rest), an
 * epoch that is not raised by a cut that frees it, two segments synced in the wrong order, and a
 * checksum without the segment's number or the offset.
 */
package org.ackmark.bench.crash.mutant;
