/**
 * The charts of the HTML report. Each chart selects its data from a run, states its finding in one
 * sentence, and describes its plots. {@link org.ackmark.results.show.report.chart.Charts} lists
 * them.
 */
package org.ackmark.results.show.report.chart;
