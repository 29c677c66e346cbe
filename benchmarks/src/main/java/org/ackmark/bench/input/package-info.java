/**
 * Reads what users type and save: quantities with units, names, and YAML files.
 *
 * <pre>
 *   TextFile ── YamlReader ── YamlNode ── Fields     the keys of a mapping, each with its Place
 *   Rule ── Quantity, Label                          one value, and its valid range
 *   NearestName, NearestForm                         the hint in an error message
 * </pre>
 *
 * <p>A mistake becomes a {@link UsageException}, with its place if it is in a file. It ends the
 * program with one sentence and exit code 2.
 */
package org.ackmark.bench.input;
