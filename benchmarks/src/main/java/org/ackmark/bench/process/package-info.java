/**
 * This program as a process: where it was built, its class path, its signals and folders, and the
 * tools and JVMs that it starts.
 */
package org.ackmark.bench.process;
