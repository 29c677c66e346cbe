/**
 * Derives recommendations from a benchmark run: the best log for each durability guarantee, with
 * its performance and measured data loss. The terminal output and the HTML report share this text.
 */
package org.ackmark.results.judge.answer;
