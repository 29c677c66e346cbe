/**
 * The data model of a benchmark run, with the same field names and units as the result files:
 * {@link org.ackmark.results.model.Run}, {@link org.ackmark.results.model.Observation} and their
 * parts. {@link org.ackmark.results.model.Quantities} formats their values for people.
 *
 * <p>This package uses no other package of Ackmark. It refers to log implementations only by name.
 * Every record is immutable and thread-safe. Where the documentation calls a field "absent", its
 * value is null. An absent value is never written as zero.
 */
package org.ackmark.results.model;
