/**
 * A simulated disk that loses, tears and reorders changes that were not synced; a seed decides
 * which.
 *
 * <p>Below the process are two volatile layers, the kernel's memory and the device's cache, and
 * then the media. A file's contents, size and names become durable independently.
 *
 * <pre>{@code
 *           write, store        write-back, O_DIRECT       flush
 * process ---------------> kernel ---------------> device ------> media
 *    ^                       ^                       ^
 * PROCESS takes this      OS takes this too       POWER takes all that is not media
 * }</pre>
 *
 * <table>
 *   <caption>Where a write is when it returns, and what makes it durable</caption>
 *   <tr><th>Method</th><th>write returns</th><th>sync</th></tr>
 *   <tr><td>FDATASYNC, FSYNC</td><td>kernel</td><td>media: data and size</td></tr>
 *   <tr><td>DSYNC, DIRECT_DSYNC</td><td>media: the sectors, and a size that includes them</td>
 *       <td>nothing</td></tr>
 *   <tr><td>DIRECT</td><td>device, where the block was written and synced before; otherwise kernel, because the block's allocation is not durable yet</td><td>media</td></tr>
 *   <tr><td>MAPPED</td><td>kernel</td><td>media: the pages changed through the handle, and a size that includes them</td></tr>
 *   <tr><td>create, link, rename, delete, resize</td><td>kernel</td><td>media; names by the directory's
 *       sync</td></tr>
 * </table>
 *
 * <table>
 *   <caption>State after a crash</caption>
 *   <tr><th>Item not on the media</th><th>PROCESS</th><th>OS</th><th>POWER</th></tr>
 *   <tr><td>sector in kernel</td><td>newest</td><td>any since the media's</td><td>any</td></tr>
 *   <tr><td>sector in device</td><td>newest</td><td>that one or a newer</td><td>any</td></tr>
 *   <tr><td>size</td><td>newest</td><td>any since the media's</td><td>any</td></tr>
 *   <tr><td>directory operation</td><td>kept</td><td>kept or not</td><td>kept or not</td></tr>
 *   <tr><td>lost by a failed sync</td><td>seen, clean</td><td>gone</td><td>gone</td></tr>
 *   <tr><td>synced by a sync that lied</td><td>newest</td><td>kept</td><td>any</td></tr>
 * </table>
 *
 * <p>Syncing a directory gives no guarantee for its parent or subdirectories. If a crash loses a
 * directory's own entry, all its contents are lost too.
 *
 * <p>When a file is shrunk, its size and its removed bytes survive together or not at all. {@link
 * org.ackmark.wal.sim.Strictness} says how far these outcomes depend on each other. What an OS
 * crash keeps is in the device's cache afterwards, not on the media; what a process crash leaves is
 * still in the kernel. Recovery that returns such data without a sync may lose it in the next
 * crash.
 *
 * <p>Sources. Volatile items and their independence: ALICE (Pillai and others, OSDI 2014) and
 * CrashMonkey (Mohan and others, OSDI 2018). Sectors kept one by one, and names that vanish without
 * the directory's sync: SQLite's {@code test6.c}, FoundationDB's {@code AsyncFileNonDurable},
 * RocksDB's {@code FaultInjectionTestFS}. A crash as a seeded copy of a disk in use: Pebble's
 * {@code CrashableMem}. Failed syncs: PostgreSQL's fsync errors of 2018 and CuttleFS (Rebello and
 * others, ATC 2020). Lying devices: Zheng and others, FAST 2013. {@code ORDERED}, and where {@code
 * O_DIRECT} writes survive, is what ext4 and xfs were seen to do.
 *
 * <p>Not simulated: garbage or zeros in a torn sector, misdirected writes, a page written back in
 * the middle of a store, write-back that makes unsynced bytes durable before a crash (a crash may
 * keep them anyway), and a partly completed rename.
 *
 * <p>Depends only on {@code org.ackmark.wal.io} and uses no real files.
 */
package org.ackmark.wal.sim;
