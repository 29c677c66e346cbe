/** Runs Ackmark's own log through the third-party log adapters, to measure their overhead. */
package org.ackmark.peers.control;
