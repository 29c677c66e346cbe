/**
 * Predicts the latency and stale reads of a quorum configuration from single-node measurements.
 * Predictions can be made before the cluster exists, and compared with measurements later. This
 * package sends no requests to nodes.
 */
package org.ackmark.quorum.predict;
