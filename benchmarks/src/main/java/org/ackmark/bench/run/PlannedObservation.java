package org.ackmark.bench.run;

import org.ackmark.bench.profile.Point;

/**
 * One entry of a schedule. Immutable.
 *
 * @param block the block, counted from 1
 * @param position its place in that block, counted from 1
 * @param arm name of the build or configuration; null if the run has only one
 */
record PlannedObservation(int block, int position, Point point, String arm) {}
