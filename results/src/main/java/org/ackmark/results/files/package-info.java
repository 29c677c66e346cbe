/**
 * The directory of a run: created once, written during the run, read afterwards.
 *
 * <p>Everything written here survives a crash of the machine once the call returns: observations
 * line by line, other files atomically.
 */
package org.ackmark.results.files;
