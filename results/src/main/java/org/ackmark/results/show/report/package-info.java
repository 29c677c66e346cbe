/**
 * Renders one benchmark run, or two side by side, as a self-contained HTML file. The file needs no
 * network, web server or JavaScript, and is printable. The style sheet and the script are resources
 * that are inlined.
 *
 * <p>The {@code view} subpackage reads a run's files. The {@code chart} subpackage draws the
 * charts, using primitives from {@code svg}. {@code Page} assembles the sections.
 *
 * <p>Each {@code Chart} selects its data from the run, writes a headline, draws the data, and
 * repeats the numbers in a table. The {@code plot} subpackage lays out lines and lanes. A {@code
 * Canvas} uses only CSS classes for styling, and every {@code Element} escapes its content.
 */
package org.ackmark.results.show.report;
