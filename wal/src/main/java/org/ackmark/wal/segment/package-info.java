/**
 * Creates, writes and reads log segment files, and determines which entries are valid after a
 * crash.
 *
 * <pre>
 *   SegmentFiles    creates, names, recycles and deletes segment files
 *   SegmentPreallocator   prepares the next segment in the background
 *   SpareMaker      creates the configured number of spare files in advance
 *   SegmentWriter   tracks the write position, switches segments and syncs them in order
 *   OneWriterFile   serialises direct writes on a copy-on-write file system
 *   EntryCursor     reads and searches the entries of one segment
 *   LogScan         finds the valid prefix, its end and the durable LSN in a directory
 *   TailCopy        copies the records of nearly empty segments into a new segment
 *   Lineage         says which epoch appended which records, for backups
 *   BackupPoint     a file that names a record whose origin a backup needs
 *   Recovery        rejects corruption, or truncates a torn tail and starts an epoch
 * </pre>
 *
 * <p>Depends on {@code format} and {@code io}, not on commit policies.
 *
 * <h2>Terms</h2>
 *
 * A new <em>epoch</em> begins whenever the log is opened or its tail is truncated. A later epoch
 * may discard the last records of an earlier epoch. An epoch's <em>bound</em> is the LSN of its
 * last record that has not been discarded in this way. The <em>low-water mark</em> is the first LSN
 * that the log keeps. Besides records, a segment holds <em>control entries</em>, which store the
 * durable LSN or a new low-water mark. A <em>seal</em> is a control entry that is written when the
 * log is closed. A segment is <em>retired</em> by deleting it or by keeping its file for reuse as a
 * <em>spare</em>.
 *
 * <h2>State after a crash at each step</h2>
 *
 * Below, e is the first unreadable LSN, and D is the highest durable LSN recorded in the log. Each
 * item holds for a crash before, during or after the step. Recovery itself may crash at any step
 * and be repeated.
 *
 * <ul>
 *   <li><b>Create a directory.</b> Missing directories are created and synced, parents first. The
 *       next recovery creates any directories that are still missing.
 *   <li><b>Prepare a segment.</b> The file is zero-filled in steps. If the log needs the segment
 *       sooner, the device zeroes the remaining disk blocks, or the blocks are allocated without
 *       being zeroed. At high write rates, the whole file is prepared in this way. Blocks that were
 *       only allocated read as zeros until they are written, even if they are loaded into the page
 *       cache. Blocks that the device zeroed become durable when the header is synced, before the
 *       file gets its final name. After a crash, the unfinished file {@code new-n} may have any
 *       length and content, and its header may exist only in the page cache. The next recovery
 *       therefore deletes the file without reading it, and reuses a spare instead.
 *   <li><b>Make a spare.</b> The file is filled under the name {@code new-0}, and recovery deletes
 *       any file with that name. The file is then synced and renamed to {@code prepared-n}, and the
 *       directory is synced before the spare is used. If a crash restores the name {@code
 *       prepared-n} after the log has taken the spare, the file can't contain any records yet.
 *   <li><b>Shrink a surplus spare.</b> Its name is durable first. Recovery deletes a spare that is
 *       not whole.
 *   <li><b>Release the spares.</b> They hold nothing that recovery needs. A spare that reappears
 *       after a crash is taken over like any other.
 *   <li><b>Name a segment.</b> The header is synced before the rename, and the directory is synced
 *       after the rename. So a segment with a final name is complete, and a bad header in such a
 *       file indicates corruption.
 *   <li><b>Append a group.</b> Each sector may hold old or new data. The first torn record has LSN
 *       e. D is below e because the group was not acknowledged, so the tail is truncated.
 *   <li><b>Change to segment n+1.</b> Records in segment n+1 may survive although earlier records
 *       in segment n are lost. Files are synced in order, so the surviving records carry a durable
 *       LSN below e, and the log is truncated at e. If a record is too large for segment n+1, that
 *       segment stays empty, but segment n+2 still refers to it as the previous segment.
 *   <li><b>Open: rewrite the valid records above D.</b> These records, and the control entries
 *       between them and record D, are overwritten with identical bytes. A crash therefore can't
 *       damage them.
 *   <li><b>Open: take over spares.</b> Each spare is renamed to its former segment name and back
 *       again, and the directory is synced. If a crash leaves the file under its segment name, its
 *       records are above their epoch's bound or below the low-water mark, so it is retired again.
 *       If the last segment was never used, it becomes a spare, and a later epoch may reuse its
 *       number.
 *   <li><b>Open: write the new epoch's segment.</b> It holds copies of the last records, and is
 *       synced before it is renamed to its final name. Before the rename, the log is unchanged.
 *       After the rename, the copies supersede the originals.
 *   <li><b>Open: remove obsolete segments.</b> If such a segment reappears after a crash, its
 *       records are above their epoch's bound or below the low-water mark, so it is removed again.
 *   <li><b>{@code truncateAfter}.</b> Everything is synced, then the new epoch's segment is renamed
 *       to its final name. This rename is the commit point: the log is either unchanged or
 *       truncated.
 *   <li><b>{@code skipTo}.</b> The rename is again the commit point: either the log is unchanged,
 *       or it is empty and continues at the new LSN.
 *   <li><b>{@code truncateBefore}.</b> The new low-water mark is synced before segments are
 *       retired. If the new mark is lost, the old mark and all segments remain. Otherwise segments
 *       below the new mark may be missing.
 *   <li><b>Recycle a segment.</b> The rename is made durable before the file is overwritten. Entry
 *       checksums include the segment number, so the old entries are invalid under the file's new
 *       number.
 *   <li><b>Close.</b> All records are synced. Then a seal is written and synced, followed by a
 *       second seal in the next segment. If the seals are lost, the log is recovered as after any
 *       other crash.
 * </ul>
 *
 * <p>{@code RecoveryCrashIT} simulates a crash before each disk operation of a random workload. It
 * also crashes the recovery from each crash, nested two levels deep. {@code CutCrashIT}, {@code
 * SkipCrashIT}, {@code LowWaterTest}, {@code TakeoverCrashTest}, {@code RollDuringSyncTest}, {@code
 * RecoveryTableTest}, {@code TornFileTest} and {@code DamageTest} test single steps; {@code
 * NegativeControlTest} shows that these tests can fail.
 *
 * <h2>Design rationale</h2>
 *
 * <ul>
 *   <li>The durable LSN stored in an entry never covers records that follow the entry. Otherwise,
 *       if those records were later truncated, the entry would still show them as durable, and
 *       recovery would reject the log as corrupt. So a low-water mark entry stores the LSN just
 *       below the mark, and a copied record stores the LSN of the preceding record.
 *   <li>Recovery trusts the durable LSN in a segment header only up to the bound of that segment's
 *       epoch, because a segment that a truncation deleted can come back after a power loss.
 *   <li>A segment counts as completely synced only if it was already full when the sync began. The
 *       active segment may receive more records during a sync, so it is synced again later.
 *   <li>Every segment header of an epoch stores the low-water mark and the last LSN kept from
 *       earlier epochs, because the epoch's first segment may be retired.
 *   <li>Each header stores the number of the previous segment. Segment numbers may have gaps, so
 *       nothing else shows that a segment is missing.
 *   <li>A closed log has two seals, because damage to the last block destroys the first seal
 *       together with the records that it protects.
 *   <li>During recovery, only records advance the end of the valid prefix. If control entries also
 *       advanced it, a control entry in a later segment could move the end past the corruption, and
 *       the error message would name the wrong file.
 *   <li>The record at the low-water mark may be missing although later records are present, because
 *       several groups can be written concurrently. In that case, no record at or above the mark
 *       was durable.
 *   <li>The segment that stores the newest low-water mark is kept, even if all its records are
 *       below the mark. {@code truncateBefore} and {@code truncateAfter} never run concurrently, so
 *       the entry that stores a mark can't be truncated before the segments below that mark are
 *       retired.
 *   <li>When the log is opened, existing spares are renamed back and forth before the directory is
 *       synced. The sync of the original rename may have failed before the process restarted. A new
 *       directory sync would then succeed without making that rename durable.
 *   <li>A segment that holds only copied records is copied again by the next recovery, because the
 *       recovery that created the segment may have failed to make its name durable.
 *   <li>The log starts a new segment each time it is opened. Appending to the old segment would be
 *       safe only if its unused part held zeros on the device. Reading the file can't prove that,
 *       because the zeros may exist only in the page cache.
 * </ul>
 */
package org.ackmark.wal.segment;
