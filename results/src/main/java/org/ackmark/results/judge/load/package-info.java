/**
 * Decides whether an open-loop load sustained its rate and met its objective. The search for a
 * rate, the exit code, the answer, the tables and the charts all ask {@link
 * org.ackmark.results.judge.load.RateTrial}.
 */
package org.ackmark.results.judge.load;
