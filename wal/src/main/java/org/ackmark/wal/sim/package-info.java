/**
 * A simulated disk that loses, tears and reorders changes that were not synced. A random seed
 * determines which changes are affected.
 *
 * <p>Written data passes through two volatile layers, the kernel's page cache and the device's
 * cache, before it reaches the durable media. A file's contents, size and names become durable
 * independently.
 *
 * <pre>{@code
 *           write, store        write-back, O_DIRECT       flush
 * process ---------------> kernel ---------------> device ------> media
 *    ^                       ^                       ^
 * lost in any crash       lost in an OS crash     lost only in a power loss
 *                         or a power loss
 * }</pre>
 *
 * <table>
 *   <caption>Where a change is stored before and after a sync</caption>
 *   <tr><th>Method</th><th>Location when the call returns</th><th>Effect of a sync</th></tr>
 *   <tr><td>FDATASYNC, FSYNC</td><td>kernel</td><td>makes the data and file size durable</td></tr>
 *   <tr><td>DSYNC, DIRECT_DSYNC</td><td>media, including a file size that covers the data</td>
 *       <td>none</td></tr>
 *   <tr><td>DIRECT</td><td>device cache if the disk block was written and synced before; otherwise
 *       kernel, because the block's allocation is not durable yet</td>
 *       <td>makes the data durable</td></tr>
 *   <tr><td>MAPPED</td><td>kernel</td><td>makes the pages changed through this handle durable,
 *       including a file size that covers them</td></tr>
 *   <tr><td>create, link, rename, delete, resize</td><td>kernel</td>
 *       <td>makes the change durable; a changed name needs a sync of its directory</td></tr>
 * </table>
 *
 * <table>
 *   <caption>State after a crash. "Any version" means the durable version or any later one.</caption>
 *   <tr><th>Change that is not durable</th><th>Process crash</th><th>OS crash</th><th>Power loss</th></tr>
 *   <tr><td>sector in the page cache</td><td>kept</td><td>any version</td><td>any version</td></tr>
 *   <tr><td>sector in the device cache</td><td>newest version</td>
 *       <td>the device's version or a later one</td><td>any version</td></tr>
 *   <tr><td>file size</td><td>kept</td><td>any version</td><td>any version</td></tr>
 *   <tr><td>directory operation</td><td>kept</td><td>kept or lost</td><td>kept or lost</td></tr>
 *   <tr><td>data that a failed sync did not write</td>
 *       <td>still readable, but its pages are marked clean</td><td>lost</td><td>lost</td></tr>
 *   <tr><td>data synced on a device that ignores flushes</td><td>kept</td><td>kept</td>
 *       <td>any version</td></tr>
 * </table>
 *
 * <p>Syncing a directory gives no guarantee for its parent or subdirectories. If a crash loses a
 * directory's own entry, all its contents are lost too.
 *
 * <p>If a file was shrunk without a sync, a crash either keeps the new size or restores both the
 * old size and the removed bytes. {@link org.ackmark.wal.sim.Strictness} determines whether
 * different changes survive independently or in order.
 *
 * <p>Data that survives a crash is not necessarily durable. After a process crash, unsynced data is
 * still in the page cache. After an OS crash, the surviving unsynced data is in the device's cache.
 * Recovery that returns such data without a sync may lose it in the next crash.
 *
 * <p>The model is based on these sources:
 *
 * <ul>
 *   <li>ALICE (Pillai and others, OSDI 2014) and CrashMonkey (Mohan and others, OSDI 2018) describe
 *       which changes can be lost independently.
 *   <li>SQLite's {@code test6.c}, FoundationDB's {@code AsyncFileNonDurable} and RocksDB's {@code
 *       FaultInjectionTestFS} are the models for losing individual sectors and unsynced directory
 *       entries.
 *   <li>Pebble's {@code CrashableMem} simulates a crash by taking a seeded random copy of a disk
 *       that is in use.
 *   <li>PostgreSQL's fsync errors of 2018 and CuttleFS (Rebello and others, ATC 2020) show how
 *       failed syncs behave.
 *   <li>Zheng and others (FAST 2013) describe devices that lose data which they reported as
 *       flushed.
 *   <li>The {@code ORDERED} mode and the rules for {@code O_DIRECT} writes follow the observed
 *       behaviour of ext4 and xfs.
 * </ul>
 *
 * <p>The disk does not simulate garbage or zeros in a torn sector, misdirected writes or partly
 * completed renames. It never writes back a mapped page while that page is being modified. It also
 * has no background write-back, although a crash may preserve unsynced bytes as if they had been
 * written back.
 *
 * <p>Depends only on {@code org.ackmark.wal.io} and uses no real files.
 */
package org.ackmark.wal.sim;
