/**
 * Estimates a machine's measurement noise, and derives the tolerance (margin) and number of
 * repetitions (blocks) for regression checks. Also measures the accuracy of those checks on a long
 * run with known differences.
 */
package org.ackmark.results.calibration;
