/** Benchmark adapter for LMDB, using lmdbjava. */
package org.ackmark.peers.lmdb;
