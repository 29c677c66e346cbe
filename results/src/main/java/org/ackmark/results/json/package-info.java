/**
 * Results as JSON text: deterministic and redacted when written, strict when read.
 *
 * <p>Output has the fields in the order of the records' components, omits absent ones, holds only
 * finite numbers and ends lines with {@code \n}. Reading rejects unknown or malformed input and
 * names file and line.
 */
package org.ackmark.results.json;
