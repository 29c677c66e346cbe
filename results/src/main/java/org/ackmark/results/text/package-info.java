/**
 * Building blocks for text output: terminal styles, word wrapping, tables with footnotes, and
 * Markdown escaping. Nothing here knows about runs.
 *
 * <p>To print a table, define its {@link org.ackmark.results.text.Columns} and render them in a
 * {@link org.ackmark.results.text.TableStyle}.
 */
package org.ackmark.results.text;
