/**
 * Logs of other projects, to be measured beside Ackmark's own: one package for each, with a {@link
 * org.ackmark.wal.spi.LogProvider} whose Javadoc names the setting and where it is recommended.
 * Each runs in its fastest setting that makes a record durable before it is acknowledged. Some also
 * have a {@link org.ackmark.peers.WeakerSetting}.
 *
 * <p>A log that calls back for each record keeps them in {@link org.ackmark.peers.Receipts}. One
 * that can only write and sync becomes a {@link org.ackmark.peers.GroupedLog}.
 */
package org.ackmark.peers;
