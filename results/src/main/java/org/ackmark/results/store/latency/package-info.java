/**
 * Latency histograms in nanoseconds: recording, merging, percentiles and HdrHistogram's files.
 *
 * <p>Percentiles are never averaged: histograms are added, and percentiles are read from the sum.
 */
package org.ackmark.results.store.latency;
