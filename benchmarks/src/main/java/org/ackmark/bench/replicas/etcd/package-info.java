/** Starts a local etcd cluster and exposes it as a key-value store, so that it can be measured beside Ackmark's replicas. */
package org.ackmark.bench.replicas.etcd;
