/**
 * Decides when a log writes and syncs, and notifies waiting threads and listeners.
 *
 * <pre>
 *   appenders --> AppendRing --> LogCore (EntryWriter, sync) --> segment files
 *                                   ^            |
 *                     CommitPolicy -+            +--> Waiters (threads), Completions (listeners)
 * </pre>
 *
 * <p>{@link org.ackmark.wal.commit.LogCore} writes and syncs; {@link
 * org.ackmark.wal.commit.Progress} tracks the written and durable LSNs and the failure state; a
 * {@link org.ackmark.wal.commit.CommitPolicy} decides which thread writes and syncs, and when. A
 * policy syncs once per commit, once per group of commits, periodically, or only on request.
 */
package org.ackmark.wal.commit;
