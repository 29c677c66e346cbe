/**
 * Parses user input: quantities with units, names, and YAML files.
 *
 * <pre>
 *   TextFile ── YamlReader ── YamlNode ── Fields     read a YAML file and validate its keys
 *   Rule ── Quantity, Label                          parse a value and check its range
 *   NearestName, NearestForm                         suggest a correction for a typing error
 * </pre>
 *
 * <p>Invalid input causes a {@link UsageException}. If the input came from a file, the exception
 * includes the position in that file. The program then prints a one-sentence error and exits with
 * code 2.
 */
package org.ackmark.bench.input;
