/** Benchmark adapter for the RocksDB write-ahead log. */
package org.ackmark.peers.rocksdb;
