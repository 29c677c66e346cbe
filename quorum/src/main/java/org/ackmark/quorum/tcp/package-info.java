/**
 * The TCP transport between replica processes and hosts, built on Netty, with epoll if available.
 *
 * <pre>
 *   TcpNetwork        holds all connections of one node
 *     Peer            maintains the outgoing connection to one other node
 *     ConnectedPeers  tracks incoming connections, whose requests go to a Service
 *
 *   Received bytes pass through TLS (optional), FrameDecoder, Handshake and Codec.
 * </pre>
 *
 * <p>A frame has the following big-endian fields. Offsets and sizes are in bytes.
 *
 * <pre>
 *    offset  field     size  content
 *     0      magic     3     "AKM"
 *     3      version   1
 *     4      length    4     length of the payload
 *     8      kind      1     hello, challenge, proof, welcome, request, reply or heartbeat
 *     9      protocol  1     selects the codec for the payload; 0 during the handshake
 *    10      zero      2
 *    12      crc32c    4     checksum of all other bytes of the frame
 *    16      id        8     matches a reply to its request. In the handshake, it holds the
 *                            sender's heartbeat timeout in ms
 *    24      payload
 * </pre>
 *
 * <p>First the connecting node proves that it knows the cluster's secret, and then the listening
 * node proves the same. Each proof is an HMAC-SHA256 over the nonces and names of both nodes. So
 * the secret is never sent, and no proof can be replayed or reflected. An invalid frame ends its
 * connection and has no other effect.
 *
 * <p>After the handshake, checksums detect accidental corruption of frames. Only TLS protects
 * against an attacker who can inject data into the connection. A node that is configured with TLS
 * keys uses TLS and refuses connections without it. The handshake and all frames then travel inside
 * the encrypted connection, and each node's certificate must contain that node's name.
 *
 * <p>Both sides of a connection send heartbeats. If a node receives nothing from a peer for four
 * seconds, it considers the peer unreachable and tries to open a new connection. If the peer turns
 * out to be merely slow, the old connection stays in use. When a network outage ends, the first
 * reply arrives after about a second, however long the outage lasted. That delay is the time that
 * TCP waits before it retries a connection attempt.
 *
 * <p>A message is dropped if the peer is not connected, or if too much data is already queued for
 * the peer. The replication protocols recover by resending their requests.
 */
package org.ackmark.quorum.tcp;
