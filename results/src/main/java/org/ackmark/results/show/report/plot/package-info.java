/**
 * The three kinds of plot: lines, lanes and heat maps. A chart fills them with values in its own
 * units and puts them into a {@link org.ackmark.results.show.report.plot.Picture}. Only this
 * package chooses scales and lays out panels, axes and legends.
 */
package org.ackmark.results.show.report.plot;
