/**
 * Creates, writes and reads the results directory of a run.
 *
 * <p>Everything written here survives a crash of the machine once the call returns: observations
 * line by line, other files atomically.
 */
package org.ackmark.results.files;
