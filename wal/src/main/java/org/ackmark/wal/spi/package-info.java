/**
 * Interfaces for benchmarking third-party logs alongside the built-in variants. {@link
 * java.util.ServiceLoader} discovers each {@link org.ackmark.wal.spi.LogProvider} on the class
 * path. The {@code ackmark} command extends the class path with {@code --log-path} and the contents
 * of the directory {@code plugins} beside it.
 */
package org.ackmark.wal.spi;
