/**
 * Packages Ackmark for machines without Maven, a JDK or the source code.
 *
 * <p>The Maven profile {@code package} in {@code benchmarks/pom.xml} builds the archives, and
 * {@code benchmarks/src/main/package} defines their contents. An unpacked archive is ready to run.
 * It contains the same {@code ackmark} launcher script as the source checkout. The script skips the
 * build when {@code app/ackmark.jar} exists.
 */
package org.ackmark.bench.packing;
