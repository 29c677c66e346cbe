/** Aggregates the blocks of each point into one value per metric. Nothing is compared here. */
package org.ackmark.results.summary;
