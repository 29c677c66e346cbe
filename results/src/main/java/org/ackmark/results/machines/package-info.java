/**
 * Ranks the disks of many runs: the results for each disk, the groups of disks that were measured
 * in the same way, and their prices. Other packages render the ranking.
 */
package org.ackmark.results.machines;
