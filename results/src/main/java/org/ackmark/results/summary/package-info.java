/**
 * Aggregates the repeated measurements of each benchmark configuration into one value per metric.
 * Nothing is compared here.
 */
package org.ackmark.results.summary;
