package org.ackmark.results.verdict;

/** Marks an enum whose constants are all that one kind of {@link Verdict} needs to pass. */
public interface Evidence {}
