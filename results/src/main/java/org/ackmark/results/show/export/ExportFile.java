package org.ackmark.results.show.export;

/**
 * One output file of a result export.
 *
 * @param name the file name that the importing tool expects, or else a descriptive name
 * @param text the content, ending in a newline; empty if there is no data that the importing tool
 *     would accept
 * @param lacking why the content is empty; otherwise empty
 */
public record ExportFile(String name, String text, String lacking) {
  public ExportFile(String name, String text) {
    this(name, text, "");
  }
}
