/**
 * Ranks disks from many benchmark runs, grouped by measurement method and with optional prices.
 * Other packages render the ranking.
 */
package org.ackmark.results.machines;
