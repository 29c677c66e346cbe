/**
 * Creates, writes and reads the results directory of a run.
 *
 * <p>Once a write method returns, its data survives a machine crash. Measurements are appended and
 * synced one line at a time. All other files are replaced atomically.
 */
package org.ackmark.results.store;
