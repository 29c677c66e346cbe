/**
 * The user's requirements for a write-ahead log: response time limits, throughput, and the
 * acceptable data loss for a given type of crash. The response time limits are a {@link
 * org.ackmark.results.model.Slo}, and the loss limit is a {@link
 * org.ackmark.results.judge.crash.LossBound}.
 */
package org.ackmark.bench.objective;
