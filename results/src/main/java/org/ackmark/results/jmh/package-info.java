/** Merges JMH's own result files, so that tools made for JMH can read a run. */
package org.ackmark.results.jmh;
