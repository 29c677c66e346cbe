package org.ackmark.quorum.net;

/**
 * A request or reply sent between cluster nodes. Each protocol has its own messages; all are
 * immutable.
 */
public interface Message {}
