/**
 * Simulates a cluster on one thread in virtual time. A seed determines every event.
 *
 * <pre>
 *   EventLoop   runs all events in the order of their virtual time
 *   SimNode     is a machine that can crash, and that restarts from its disks by running a Boot
 *   SimTimer    provides a node's timer and its clock, which may be skewed
 *   SimNetwork  delays, drops, reorders and duplicates messages, and disconnects links
 *   SimWal      is a log on a simulated disk, with syncs that take virtual time
 * </pre>
 *
 * <table>
 *   <caption>State after a node crash</caption>
 *   <tr><th></th><th>Process crash</th><th>OS crash or power loss</th></tr>
 *   <tr><td>variables, timers, replies in flight to the node</td><td>gone</td><td>gone</td></tr>
 *   <tr><td>messages that the node has sent</td><td>arrive</td><td>arrive</td></tr>
 *   <tr><td>records received, not written</td><td>gone</td><td>gone</td></tr>
 *   <tr><td>records written, not synced</td><td>kept</td><td>gone: <em>amnesia</em></td></tr>
 *   <tr><td>records synced</td><td>kept</td><td>kept</td></tr>
 * </table>
 *
 * <pre>{@code
 * try (SimCluster cluster = new SimCluster(seed, LinkQuality.steady(Duration.ofMillis(1)).withLossPercent(5))) {
 *   SimNode athens = cluster.add(new NodeId(0, "athens"), host -> {
 *     LogStore store = LogStore.open(host.disk("data"), host.logs(WalOptions.of(Variant.SYNC)), StoreOptions.MANUAL);
 *     return new Boot.Running(new RegisterReplica(store), store::close);
 *   });
 *   new FaultPlan(cluster, EnumSet.allOf(FaultKind.class), FaultPace.of(Duration.ofMillis(5), Duration.ofMillis(30)), seed).start();
 *   cluster.runFor(Duration.ofSeconds(1));
 *   athens.crash(CrashClass.POWER); // keeps what it had synced, and nothing else
 *   athens.start();
 * }
 * }</pre>
 *
 * <p>Protocols run here unchanged, because they use callbacks, never block and start no thread.
 * {@link org.ackmark.quorum.sim.FaultCounts} counts only the faults that actually had an effect.
 * The same seed gives the same order of events, and so the same history.
 *
 * <p>This method is known as deterministic simulation testing, and is used by FoundationDB and
 * TigerBeetle. This package does not depend on any protocol. None of its classes is thread-safe.
 */
package org.ackmark.quorum.sim;
