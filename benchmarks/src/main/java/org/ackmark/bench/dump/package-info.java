/**
 * Prints the content of a segment file, valid or damaged. Uses recovery's own cursor to decide
 * which entries are valid.
 */
package org.ackmark.bench.dump;
