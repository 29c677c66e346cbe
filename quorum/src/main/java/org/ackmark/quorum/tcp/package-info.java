/**
 * The TCP transport between replica processes and hosts, built on Netty, with epoll if available.
 *
 * <pre>
 *   TcpNetwork ──┬── Peer ──── one connection to each node that gets requests; reconnects
 *                └── ConnectedPeers ─ connections from nodes that send requests ──▶ Service
 *   both:  (TLS) ─ FrameDecoder ─ Handshake ─ Codec
 * </pre>
 *
 * <p>A frame, big-endian:
 *
 * <pre>
 *    0  magic       3 bytes "AKM"
 *    3  version     1
 *    4  length      4  of the payload
 *    8  kind        1  hello, challenge, proof, welcome, request, reply, heartbeat
 *    9  protocol    1  whose codec reads the payload; 0 during the handshake
 *   10  zero        2
 *   12  crc32c      4  of bytes 0 to 11, then of those from 16 on
 *   16  id          8  assigns a reply to its request; in the handshake: how many milliseconds the
 *                      sender waits for a heartbeat, or 0 without heartbeat support
 *   24  payload
 * </pre>
 *
 * <p>First the connecting node proves that it knows the cluster's secret, then the listening node
 * does. Each sends an HMAC-SHA256 over both sides' random numbers and names. So the secret is never
 * sent, and no proof can be replayed or reflected. An invalid frame ends its connection and has no
 * other effect. After the handshake, frames are protected against damage but not against an
 * attacker who can write into the connection. That requires TLS: nodes with keys use and require
 * it. Everything above then takes place inside the encrypted connection, and each certificate must
 * contain the name of its node.
 *
 * <p>Both sides of a connection send heartbeats, if both support them. A peer that was silent for
 * four seconds is unreachable, and the node connects to it again. If the peer was only slow, the
 * old connection stays in use. After a network outage of any length the first answer takes about a
 * second, because TCP waits that long before it repeats an attempt to connect.
 *
 * <p>A message that can't be sent now is dropped: when the peer is not connected, or is slow and
 * too much data waits for it. The protocols send their requests again.
 */
package org.ackmark.quorum.tcp;
