/** Describes a replicated setup: protocol, quorum sizes, placement, hosts, zones and injected faults. These values are validated when created, and start no process. */
package org.ackmark.bench.replicas.spec;
