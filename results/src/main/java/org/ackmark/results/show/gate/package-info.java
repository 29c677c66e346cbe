/**
 * Renders comparisons and histories: for a terminal, as JUnit XML, and as the step summary and
 * annotations of GitHub Actions. It produces only text; the caller writes the files.
 */
package org.ackmark.results.show.gate;
