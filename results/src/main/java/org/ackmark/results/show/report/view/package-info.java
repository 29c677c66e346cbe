/**
 * Reads the files of a benchmark run into the immutable model from which the HTML report is
 * rendered.
 */
package org.ackmark.results.show.report.view;
