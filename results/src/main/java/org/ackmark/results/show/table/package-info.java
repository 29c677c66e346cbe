/**
 * Renders measurements as tables for a terminal. Each table is self-explanatory and readable
 * without colour.
 */
package org.ackmark.results.show.table;
