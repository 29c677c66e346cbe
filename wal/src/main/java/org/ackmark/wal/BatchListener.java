package org.ackmark.wal;

/**
 * A non-blocking listener for the last record of a batch that the caller has already assembled, as
 * a replication leader does. The {@code group} log variant then syncs without waiting for more
 * writers, unless a group delay is set. Its committer thread also does not spin for the next batch.
 */
@FunctionalInterface
public interface BatchListener extends AckListener.Brief {}
