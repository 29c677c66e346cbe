/**
 * Describes a replicated setup: protocol, quorum sizes, placement, hosts, zones and injected
 * faults. The classes only hold and validate these settings. They do not start any replicas.
 */
package org.ackmark.bench.replicas.spec;
