/**
 * Renders a comparison for build servers: JUnit XML, and the step summary and annotations of GitHub
 * Actions. It produces only text; the caller writes the files.
 */
package org.ackmark.results.ci;
