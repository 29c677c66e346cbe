/**
 * Starts and controls the replicas for benchmarks: in this process, in other processes, or on other
 * hosts.
 *
 * <pre>
 *   Replication (Protocol, Placement, Link, Fault, Hedge), Hosts      what to start, and where
 *   Replicas ── Nodes ─┬─ LocalNodes ─────────────────────────────┬── RunningReplica
 *                      └─ RemoteNodes ══ TCP ══ NodeServer ── NodeSession
 *   NicProbe, QuorumFloor                 measure raw network and sync latency
 *   HostDiagnoses, MeasuredRoutes         examine each host, and its link, before a run
 * </pre>
 *
 * <p>The subpackage {@code spec} describes the replication settings, {@code node} hosts one
 * replica, {@code ssh} starts nodes on other hosts, and {@code etcd} runs a cluster of etcd.
 *
 * <p>A node is the process {@code ackmark quorum node}. A node serves any number of sessions, one
 * per measured log or store. The node does not configure its logs itself. The benchmark process
 * sends it the log settings in a {@code ControlMessage}.
 */
package org.ackmark.bench.replicas;
