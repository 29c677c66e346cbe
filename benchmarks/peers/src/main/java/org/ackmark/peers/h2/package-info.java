/** Benchmark adapter for MVStore, the storage engine of the H2 database. */
package org.ackmark.peers.h2;
