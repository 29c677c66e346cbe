package org.ackmark.quorum.sim;

import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;

/**
 * A message in the simulated network, with its sender and its receiver.
 *
 * @param reply whether the message is a reply to a request
 */
public record Envelope(NodeId from, NodeId to, Message message, boolean reply) {}
