/** Ackmark's own log behind the interfaces for foreign logs, to show what these cost. */
package org.ackmark.peers.control;
