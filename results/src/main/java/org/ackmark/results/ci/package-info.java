/**
 * Renders the result of a regression check for CI servers, as JUnit XML or as a GitHub Actions step
 * summary and annotations. It produces only text; the caller writes the files.
 */
package org.ackmark.results.ci;
