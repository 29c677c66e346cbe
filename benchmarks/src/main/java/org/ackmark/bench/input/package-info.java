/**
 * Parses user input: quantities with units, names, and YAML files.
 *
 * <pre>
 *   TextFile ── YamlReader ── YamlNode ── Fields     the keys of a mapping, each with its Place
 *   Rule ── Quantity, Label                          one value, and its valid range
 *   NearestName, NearestForm                         the hint in an error message
 * </pre>
 *
 * <p>Invalid input causes a {@link UsageException}, with the source location if it is in a file.
 * The program then prints a one-sentence error and exits with code 2.
 */
package org.ackmark.bench.input;
