/**
 * Packages this program for machines that have neither Maven nor a JDK nor its sources.
 *
 * <p>The Maven profile {@code package} in {@code benchmarks/pom.xml} makes the archives, and {@code
 * benchmarks/src/main/package} says what they hold. Unpacked, an archive is used as it is: its
 * launcher {@code ackmark} is the one of the checkout, which builds nothing where it finds {@code
 * app/ackmark.jar}.
 */
package org.ackmark.bench.packing;
