/**
 * Measures a machine's noise and derives the margin and the number of blocks that comparisons need
 * on it. It also checks, on a long run with known differences, how often those comparisons are
 * right.
 */
package org.ackmark.results.calibration;
