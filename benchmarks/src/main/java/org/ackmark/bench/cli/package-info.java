/**
 * The entry point of the {@code ackmark} program, where all of its commands are registered. No
 * other package depends on this package.
 */
package org.ackmark.bench.cli;
