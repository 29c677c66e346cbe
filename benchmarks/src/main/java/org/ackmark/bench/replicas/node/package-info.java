/**
 * The server behind {@code ackmark quorum node}, which hosts one replica: its process, sessions,
 * control messages and codecs.
 */
package org.ackmark.bench.replicas.node;
