/**
 * Drawing primitives for the HTML report: escaped markup, a canvas, shapes and scales. They are
 * independent of any benchmark data.
 */
package org.ackmark.results.show.report.svg;
