package org.ackmark.results.judge.verdict;

/** Marks an enum whose constants are all that one kind of {@link Verdict} needs to pass. */
public interface Evidence {}
