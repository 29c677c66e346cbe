/** Benchmark adapter for Aeron Archive, with its media driver in the same process. */
package org.ackmark.peers.aeron;
