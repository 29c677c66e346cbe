/**
 * Building blocks for text output: terminal styles, word wrapping, tables with footnotes, and
 * Markdown escaping. The package does not depend on the benchmark data model.
 *
 * <p>To print a table, define its {@link org.ackmark.results.text.Columns} and render them in a
 * {@link org.ackmark.results.text.TableStyle}.
 */
package org.ackmark.results.text;
