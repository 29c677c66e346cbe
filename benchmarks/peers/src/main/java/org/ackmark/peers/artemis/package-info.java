/** Benchmark adapter for the Apache ActiveMQ Artemis journal. */
package org.ackmark.peers.artemis;
