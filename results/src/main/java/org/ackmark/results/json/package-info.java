/**
 * Reads and writes results as JSON. Output is deterministic and redacted, and parsing is strict.
 *
 * <p>Output has the fields in the order of the records' components, omits absent ones, holds only
 * finite numbers and ends lines with {@code \n}. Reading rejects unknown or malformed input and
 * names file and line.
 */
package org.ackmark.results.json;
