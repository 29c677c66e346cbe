/**
 * Bugs seeded into the log, to test whether the crash lab detects them.
 *
 * <p>{@link org.ackmark.bench.crash.mutant.Mutant} is the catalogue, written in the language of
 * {@link org.ackmark.bench.crash.mutant.Edit}. {@link org.ackmark.bench.crash.mutant.Trials} is a
 * separate JVM that changes the production classes by {@code java.lang.classfile}, one mutant after
 * the other. A mutant that survives shows a gap in the lab.
 *
 * <p>{@code MutantIT} prints what caught each. Bugs that do no harm alone are not in the catalogue,
 * because another mechanism masks them: a cut that frees nothing (its epoch hides the rest), an
 * epoch that is not raised by a cut that frees it, two segments synced in the wrong order, and a
 * checksum without the segment's number or the offset.
 */
package org.ackmark.bench.crash.mutant;
