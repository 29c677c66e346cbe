/**
 * What a log, its store and its replica share in one directory: the files that mark it, files that
 * are replaced atomically, copies of snapshots, and the rule that a failed sync is final. This
 * package is internal. It depends on {@code org.ackmark.wal} and {@code org.ackmark.wal.io}.
 */
package org.ackmark.wal.directory;
