/**
 * The user's requirements for a log: response times, a rate, and the tolerated loss in a kind of
 * crash. The loss is a {@link org.ackmark.results.crash.LossBound}.
 */
package org.ackmark.bench.objective;
