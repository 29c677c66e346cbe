/**
 * Creates, writes and reads log segment files, and determines which entries are valid after a
 * crash.
 *
 * <pre>
 *   SegmentFiles    creates, names, recycles and deletes segment files
 *   SegmentPreallocator   prepares the next segment in the background
 *   SpareMaker      creates the configured number of spare files in advance
 *   SegmentWriter   holds the position of the next entry, changes segments, syncs in order
 *   OneWriterFile   serialises direct writes on a copy-on-write file system
 *   EntryCursor     reads and searches the entries of one segment
 *   LogScan         finds the valid prefix, its end and the durable LSN in a directory
 *   TailCopy        chooses the records that the next epoch begins with
 *   Recovery        rejects corruption, or truncates a torn tail and starts an epoch
 * </pre>
 *
 * <p>Depends on {@code format} and {@code io}, not on commit policies.
 *
 * <h2>State after a crash at each step</h2>
 *
 * Below, e is the first unreadable LSN and D is the durable LSN. An epoch's bound is its last LSN
 * that all later epochs retain. Each item holds for a crash before, during or after the step.
 * Recovery itself may crash at any step and be repeated.
 *
 * <ul>
 *   <li><b>Create a directory.</b> Missing ones are created and synced from the top. The next
 *       recovery creates what is missing.
 *   <li><b>Prepare a segment.</b> The file is zero-filled in steps. Any part still unfilled when
 *       the log needs the segment (the whole file, for a fast log) is zeroed by the device, or else
 *       reserved. {@code new-n} may have any length and content, and its header may be in the page
 *       cache only. It is never read and never gets a final name: the next recovery deletes it, and
 *       takes over a spare. Reserved blocks read as zeros until they are written; reading them into
 *       the page cache changes nothing. The device's zeros are durable with the sync of the header,
 *       before the file has its name.
 *   <li><b>Make a spare.</b> It is filled as {@code new-0}, which the next recovery deletes. It is
 *       synced, renamed to {@code prepared-n}, and the directory is synced before it is used. If
 *       that name comes back after it was taken, no record was written to the file yet.
 *   <li><b>Name a segment.</b> The header is synced before the rename, the directory after it. So a
 *       new segment is whole, and a bad header under a final name is damage.
 *   <li><b>Append a group.</b> Each sector may hold old or new data. The torn record is e. D is
 *       below e because the group was not acknowledged, so the tail is truncated.
 *   <li><b>Change to segment n+1.</b> Records may be in n+1 though n has holes. Files are synced in
 *       order, so records in n+1 carry a durable LSN below e, and both are truncated. A record that
 *       is too large for n+1 leaves it empty; n+2 names it as the segment before.
 *   <li><b>Open: rewrite the prefix above D.</b> The same bytes are written again over the same
 *       bytes: the records, and the marks between record D and them.
 *   <li><b>Open: take over spares.</b> A retired segment gets its old name, then its spare name
 *       again, and the directory is synced. Under its old name it is above the bound of a later
 *       epoch or below the low-water mark, and is retired again. A last segment that was never used
 *       becomes a spare; its number may be given again, to a later epoch.
 *   <li><b>Open: write the new epoch's segment.</b> It holds copies of the last records, and is
 *       synced before it is named. Before the rename, the log is unchanged. After the rename, the
 *       copies supersede the originals.
 *   <li><b>Open: remove the rest.</b> A segment that reappears after a crash is above the bound or
 *       below the mark, and is removed again.
 *   <li><b>{@code truncateAfter}.</b> Everything is synced, then the new epoch's segment is named.
 *       This rename is the commit point: the log is either unchanged or truncated.
 *   <li><b>{@code skipTo}.</b> The same: the log is as it was, or empty at the new LSN.
 *   <li><b>{@code truncateBefore}.</b> The mark is synced before segments are retired. If the new
 *       mark is lost, the old mark and all segments remain. Otherwise segments below the new mark
 *       may be missing.
 *   <li><b>Recycle a segment.</b> The rename is made durable before the file is overwritten. Under
 *       a new number its old entries fail their CRC.
 *   <li><b>Close.</b> All records are synced, then a seal, then a second seal in the next segment.
 *       Without them the log has an ordinary tail.
 * </ul>
 *
 * <p>{@code RecoveryCrashIT} crashes before each operation of a random workload and of its
 * recovery, twice nested. {@code CutCrashIT}, {@code SkipCrashIT}, {@code LowWaterTest}, {@code
 * TakeoverCrashTest}, {@code RollDuringSyncTest}, {@code RecoveryTableTest}, {@code TornFileTest}
 * and {@code DamageTest} test single steps; {@code NegativeControlTest} shows that these tests can
 * fail.
 *
 * <h2>Design rationale</h2>
 *
 * <ul>
 *   <li>An entry claims as durable no more than the LSNs before its own. A later epoch may keep the
 *       entry and truncate the next record; a higher claim would make recovery refuse the log. So a
 *       low-water mark claims its mark − 1, and a copied record the LSN before it.
 *   <li>A header's claims end at the bound of later epochs, because a segment that a truncation
 *       deleted can come back after a power loss.
 *   <li>A sync covers a segment that was full when the sync began. The active one may be filled
 *       meanwhile, and is synced again with the next one.
 *   <li>The kept LSN and the low-water mark are stored in each header of an epoch, because its
 *       first segment may be retired.
 *   <li>Each header names the segment before it. Numbers may have gaps, so nothing else shows that
 *       a segment is missing.
 *   <li>A closed log has two seals, because damage to the last block destroys the first seal
 *       together with the records that it protects.
 *   <li>Only a record moves the end of the prefix. If marks did, marks in later segments would let
 *       the walk end behind the damage, and the error would name the wrong file.
 *   <li>The record at the low-water mark may be missing though later ones are there: groups in
 *       flight are written concurrently. Then nothing was durable from the mark on.
 *   <li>The segment with the newest low-water mark stays, even if all of it is below the mark.
 *       {@code truncateBefore} and {@code truncateAfter} exclude each other, so a mark can't be
 *       truncated before the segments that it covers are retired.
 *   <li>A spare that an earlier opening left is renamed back and forth before the directory is
 *       synced: a failed directory sync is forgotten when the process restarts, and the next one
 *       succeeds without it.
 *   <li>A segment that holds only copies is copied again by the next recovery, because the opening
 *       that made it may have failed to make its name durable.
 *   <li>Each opening begins a segment. Continuing in the old segment would need a proof that its
 *       unused end is zeros on the device; a read may show zeros that are in the page cache only.
 * </ul>
 */
package org.ackmark.wal.segment;
