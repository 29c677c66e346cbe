/**
 * The recommendations of a run: for each promise, which log to use, its cost and its known losses.
 * They are computed once, so terminal and report show the same words.
 */
package org.ackmark.results.answer;
