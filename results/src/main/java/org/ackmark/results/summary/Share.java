package org.ackmark.results.summary;

import org.ackmark.results.Limit;

/**
 * How much a log needs one resource.
 *
 * @param value the share of the log's time, or of the resource's capacity, from 0 to about 1
 * @param limit what to say if that resource is the bottleneck
 */
record Share(double value, Limit limit) {

  static String percent(double share) {
    return Math.round(100 * share) + " %";
  }
}
