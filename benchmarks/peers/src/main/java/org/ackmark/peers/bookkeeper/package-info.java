/** Benchmark adapter for the Apache BookKeeper journal. */
package org.ackmark.peers.bookkeeper;
