/**
 * The commands below {@code ackmark quorum}. The replicas that they start are in the package {@code
 * replicas}, and the protocols in the module {@code quorum}.
 */
package org.ackmark.bench.quorum;
