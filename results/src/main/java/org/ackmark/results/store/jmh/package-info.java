/**
 * JMH's own result files. {@code JmhResults} merges them, so that tools made for JMH can read a
 * run. {@code JmhRun} reads those of any project as a run.
 */
package org.ackmark.results.store.jmh;
