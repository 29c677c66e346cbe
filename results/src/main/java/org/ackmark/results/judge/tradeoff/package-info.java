/**
 * Puts the cost of each log beside what its acknowledged writes survive. The table, the picture,
 * the advice and the JSON of a run all read the same {@link
 * org.ackmark.results.judge.tradeoff.Tradeoffs}, so that they agree.
 */
package org.ackmark.results.judge.tradeoff;
