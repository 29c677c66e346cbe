/**
 * The subcommands of {@code ackmark quorum}. The package {@code replicas} starts the replicas, and
 * the module {@code quorum} implements the replication protocols.
 */
package org.ackmark.bench.quorum;
