package org.ackmark.quorum.log;

/**
 * A leader's request to truncate the tail of the replicated log. The leader applies it by starting
 * a new term on the same node.
 *
 * @param term the term of the requesting leader. If another leader has started since, the
 *     truncation is refused, because it could remove records that the other leader acknowledged
 * @param lsn the last LSN to keep
 */
record Cut(Term term, long lsn) {}
