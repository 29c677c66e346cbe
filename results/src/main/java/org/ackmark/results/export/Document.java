package org.ackmark.results.export;

/**
 * One output file of a result export.
 *
 * @param name the file name that its reader expects, or a descriptive one
 * @param text the content, with a final line end; empty if there is nothing that its reader would
 *     accept
 * @param lacking why the content is empty; otherwise empty
 */
public record Document(String name, String text, String lacking) {
  public Document(String name, String text) {
    this(name, text, "");
  }
}
