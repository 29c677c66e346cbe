/**
 * Process-level utilities for Ackmark: locating the source checkout, extending the class path,
 * handling Ctrl-C, managing directories, and starting external tools and child JVMs.
 */
package org.ackmark.bench.process;
