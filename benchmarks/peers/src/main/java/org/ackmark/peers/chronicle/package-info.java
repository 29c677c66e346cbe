/** Benchmark adapter for Chronicle Queue. */
package org.ackmark.peers.chronicle;
