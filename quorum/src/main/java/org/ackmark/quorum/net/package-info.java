/**
 * The network and timer interfaces used by the replication protocols. A request may be answered
 * once, late, repeatedly or never. Protocols use only these interfaces, never block and never start
 * a thread. So they run unchanged over sockets, within one process, and in a simulation where a
 * seed determines every event.
 */
package org.ackmark.quorum.net;
