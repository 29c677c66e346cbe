package org.ackmark.quorum.log;

/**
 * A range of log records written in one leader term. It ends where the next range begins.
 *
 * @param firstLsn LSN of its first record, which may not exist yet
 */
record TermRun(Term term, long firstLsn) {}
