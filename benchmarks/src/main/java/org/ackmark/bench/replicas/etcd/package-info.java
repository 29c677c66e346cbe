/**
 * Starts a local etcd cluster and exposes it as a key-value store, so that it can be compared with
 * Ackmark's own replicated stores.
 */
package org.ackmark.bench.replicas.etcd;
