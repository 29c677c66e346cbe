/**
 * Implements {@code ackmark dump}, which prints a log segment file even if it is damaged. Entries
 * are validated by the same code that recovery uses.
 */
package org.ackmark.bench.dump;
