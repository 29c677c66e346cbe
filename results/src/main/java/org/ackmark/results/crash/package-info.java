/**
 * The results of crash tests: the content of {@code crash.json}.
 *
 * <p>A row stands for a log, a kind of crash and a file system. It holds the measured loss and the
 * promised one, and its verdict follows from the two. A row has a verdict only if its controls
 * passed.
 */
package org.ackmark.results.crash;
