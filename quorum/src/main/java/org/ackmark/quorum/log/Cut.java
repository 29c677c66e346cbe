package org.ackmark.quorum.log;

/**
 * A serving leader's request to continue in a new term on the same node, with its own log up to an
 * LSN.
 *
 * @param term the term of the requesting leader. If another leader has started since, the request
 *     is refused, because it could remove records that the other leader acknowledged
 * @param lsn the last LSN to keep
 * @param removesCommitted whether W replicas have synced a record above {@code lsn}
 */
record Cut(Term term, long lsn, boolean removesCommitted) {
  /** Returns a request that only raises the term. */
  static Cut ofNothing(Term term) {
    return new Cut(term, Long.MAX_VALUE, false);
  }

  boolean keepsAll() {
    return lsn == Long.MAX_VALUE;
  }

  Cut continuedIn(Term next) {
    return new Cut(next, lsn, removesCommitted);
  }
}
