/**
 * Drawing primitives for the HTML report: escaped markup, a canvas, axes, scales and layouts. They
 * are independent of any benchmark data.
 */
package org.ackmark.results.report.svg;
