/**
 * Calibrates regression checks for a machine. The machine's measurement noise determines how large
 * a change is tolerated (the margin) and how often each benchmark is repeated (the number of
 * blocks).
 *
 * <p>The package also measures how accurate the checks are. It applies them to a long benchmark run
 * of builds whose true performance differences are known.
 */
package org.ackmark.results.calibration;
