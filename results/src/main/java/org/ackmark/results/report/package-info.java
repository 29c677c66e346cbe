/**
 * Renders one benchmark run, or two side by side, as a self-contained HTML file. The file needs no
 * network, web server or JavaScript, and is printable. The style sheet and the script are resources
 * that are inlined.
 *
 * <p>The subpackage {@code view} reads a run, {@code chart} draws it with the primitives of {@code svg}, and {@code Page} assembles the sections. Each {@code Chart}
 * selects its panels from the run, writes a headline, draws the panels, and shows the same numbers
 * as a table. All charts use one of three layouts: {@code Plot} for lines over two axes, {@code
 * Lanes} for rows in bands, and {@code Tiles} for values in a grid. A {@code Canvas} uses only CSS
 * classes for styling, and every {@code Element} escapes its content.
 */
package org.ackmark.results.report;
