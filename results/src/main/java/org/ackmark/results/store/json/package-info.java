/**
 * Reads and writes results as JSON. Output is deterministic and redacted, and parsing is strict.
 *
 * <p>Fields are written in declaration order, and null fields are omitted. All numbers must be
 * finite, and lines end with {@code \n}. The parser rejects unknown fields and malformed input with
 * an error that names the file and line. The files of earlier releases pass through {@code
 * RunUpgrade} first.
 */
package org.ackmark.results.store.json;
