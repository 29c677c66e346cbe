/**
 * One description of output for the terminal, Markdown and HTML. The package does not depend on the
 * benchmark data model.
 *
 * <p>A feature returns a {@link org.ackmark.results.text.Document} of paragraphs, lists and {@link
 * org.ackmark.results.text.Columns}. Only its renderers know colours and escaping: {@code
 * TerminalText}, {@code Markdown}, and {@code HtmlText} in the package {@code report}.
 */
package org.ackmark.results.text;
