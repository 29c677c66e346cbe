/**
 * Renders a run, or two side by side, as one self-contained HTML file: it loads nothing, opens from
 * a folder, prints, and is readable without script. The style sheet and the script are resources
 * that are inlined.
 *
 * <p>{@code RunReader} reads a run and {@code Page} assembles the sections. Each {@code Chart}
 * selects its panels from the run, words a message, draws the panels, and shows the same numbers as
 * a table. All charts use one of three layouts: {@code Plot} for lines over two axes, {@code Lanes}
 * for rows in bands, and {@code Tiles} for values in a grid. A {@code Canvas} sets only classes of
 * the style sheet, and every {@code Element} escapes its content.
 */
package org.ackmark.results.report;
