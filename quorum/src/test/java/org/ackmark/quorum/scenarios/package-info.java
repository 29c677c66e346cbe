/**
 * The failure scenarios that the tests of {@code wal} and {@code quorum} cover. Most run the real
 * logs and protocols on simulated machines, disks, clocks and networks.
 *
 * <p>To find the tests of a rule, search for its ID, with which their comments begin. {@code
 * PagesTest} checks that each rule has a test. ABD is the linearizable register protocol of Attiya,
 * Bar-Noy and Dolev.
 *
 * <h2>One log</h2>
 *
 * <ul>
 *   <li>W1: Acknowledged writes survive every crash that the variant's guarantee covers, but not
 *       necessarily other crashes.
 *   <li>W2: A crash loses only an unsynced suffix of the log, and never leaves a gap.
 *   <li>W3: Suffix truncation is atomic, and durable once it returns.
 *   <li>W4: Records of 1 byte to 1 MiB are replayed in order across segments.
 *   <li>W5: Suffix truncation frees the removed segments, and the removed LSNs are reused.
 *   <li>W6: LSNs are never duplicated or skipped, even if a crash directly follows a segment
 *       switch.
 *   <li>W7: Direct writes are padded to whole disk blocks. No block is written twice, so later
 *       writes cannot tear synced data.
 *   <li>W8: A missing directory is created, and a file's name is durable before any of the file's
 *       records is acknowledged.
 *   <li>W9: A torn tail loses only the torn record. Corruption of synced data is an error with
 *       file, offset and LSN, never a silent truncation.
 *   <li>W10: No record is deleted before a durable snapshot includes it. A replica deletes only
 *       records that it has synced.
 *   <li>W11: A batch is recovered completely or not at all, wherever its record is torn.
 *   <li>W12: Under {@code buffered}, {@code async}, {@code direct-unsynced}, {@code mmap} and
 *       {@code mmap-async} a crash may lose a value that was already read; {@code sync()} prevents
 *       the loss.
 *   <li>W13: After one failed write or sync nothing is acknowledged and no sync is tried again.
 *   <li>W14: Group commit helps only concurrent writers; a single writer needs one sync per commit.
 * </ul>
 *
 * <h2>Several replicas</h2>
 *
 * <ul>
 *   <li>Q1: Any one of three nodes may be down at a time; a read repairs a stale node before
 *       returning.
 *   <li>Q2: With blocking read repair, a read returns only after the stale node holds the new
 *       value.
 *   <li>Q3: With asynchronous repair the read returns before the repair.
 *   <li>Q4: With blocking repair, a lost repair message fails the read. ABD instead writes the
 *       value to another replica.
 *   <li>Q5: With one of three nodes left, calls fail within the timeout. An ABD write that obtained
 *       no version tag has written nothing.
 *   <li>Q6: A write that failed may be read later: an error does not undo it.
 *   <li>Q7: A read that overlaps a write may return the old value or the new one.
 *   <li>Q8: With asynchronous repair a later read may return an older value.
 *   <li>Q9: Without repair, reads during a write can return the new value and then the old. ABD
 *       prevents this.
 *   <li>Q10: With N = 3, R = 1 and W = 2, a read may miss an acknowledged write.
 *   <li>Q11: Read repair can replace an acknowledged write with an earlier, failed write that has a
 *       higher timestamp.
 *   <li>Q12: Under last-writer-wins, clock skew can drop acknowledged writes and break
 *       read-your-writes consistency.
 *   <li>Q13: An earlier acknowledged write can override a later write if the earlier writer's clock
 *       was ahead.
 *   <li>Q14: If version tags come from a quorum, the later write wins despite clock skew.
 *   <li>Q15: A failed write may take effect after a later acknowledged write, unless the failed
 *       write was already read. The resulting history is still linearizable.
 *   <li>Q16: Registers have no compare-and-set, so two conflicting read-modify-write updates can
 *       both succeed.
 *   <li>Q17: In a partition, a write to the minority fails but remains stored. After the partition,
 *       that write wins if it has the highest timestamp.
 *   <li>Q18: Repair is per key and sends nothing when replicas agree.
 *   <li>Q19: Leader terms only increase, and a replica persists each new term before replying.
 *   <li>Q20: Incomplete writes are invisible to reads. The next leader completes or truncates them
 *       on all replicas.
 *   <li>Q21: The same seed gives the same history, so a failure can be run again.
 *   <li>Q22: Hinted handoff delivers missed writes. If hints count towards W (sloppy quorum), reads
 *       can miss a write despite R + W &gt; N.
 *   <li>Q23: When the leader of Apache Ratis is killed, another replica takes over. With {@code
 *       RatisSync.FORCED}, no acknowledged write is lost.
 * </ul>
 *
 * <h2>Replicas that lose unsynced data</h2>
 *
 * <ul>
 *   <li>X1: With N = 3, R = W = 2 and unsynced acknowledgements, one power loss can make a read
 *       miss a write.
 *   <li>X2: Reads are sure to see a write if and only if R + W − k &gt; N, where k replicas lost
 *       their unsynced data.
 *   <li>X3: After all replicas lose power, a write with D synced copies survives if D ≥ 1, and
 *       every read sees the write if D + R &gt; N.
 *   <li>X4: Syncing only one of three replicas saves two syncs, but one power loss can still make a
 *       read miss a write.
 *   <li>X5: A write takes as long as the fastest W replicas need to acknowledge it. The leader
 *       syncs while it replicates.
 *   <li>X6: Leader terms are synced even when records are not.
 * </ul>
 *
 * <h2>When data may be discarded</h2>
 *
 * <p>Each place that discards data needs evidence that this is safe, and a missing file is never
 * evidence. Two randomised tests check this: {@code DamageScheduleIT} for what the other replicas
 * keep when one is damaged, and {@code BackupScheduleIT} for what a backup keeps in an update.
 * Ratis cleans its own log.
 *
 * <ul>
 *   <li>{@code Recovery} discards a torn tail if no entry shows that it was durable, and no segment
 *       before it is missing ({@code RecoveryTableTest}).
 *   <li>{@code Recovery} and {@code SegmentFiles} delete segments whose records a synced header or
 *       mark excludes or copies ({@code LowWaterTest}, {@code TakeoverCrashTest}).
 *   <li>{@code Truncations} discards either end of the log, or all of it, at the caller's request.
 *       The origin of later records changes ({@code CutTest}, {@code LogBackupTest}).
 *   <li>{@code Snapshots} discards old records and snapshots once it has synced a snapshot of them
 *       ({@code SnapshotTest}, {@code LowWaterMarkTest}).
 *   <li>{@code LogStore.open} deletes older and unfinished snapshots once it has loaded a newer one
 *       and made it durable, or if it needs none ({@code FailedNameTest}).
 *   <li>{@code BackupUpdate} discards a store's old records and snapshots once it has a checked,
 *       synced snapshot of a source that continues the backup ({@code StoreBackupTest}, {@code
 *       BackupCrashTest}).
 *   <li>{@code CopyTarget.continueAfter} discards the records of an interrupted update if the label
 *       names their origin, and the source can replace them ({@code LogBackupTest}).
 *   <li>{@code CopyTarget.beginAnew} deletes a copy that is marked as unfinished ({@code
 *       RestoreTest}).
 *   <li>{@code Acceptor.adopt} discards a replica's last records if a quorum's best history lacks
 *       them, and they are not known to be committed. OPERATING.md states the limits ({@code
 *       LostDataTest}, {@code DamagedReplicaTest}).
 *   <li>{@code Leadership} and {@code Cleaner} discard old records once W replicas have synced
 *       them. A follower of a store also needs a checked snapshot ({@code DamagedReplicaTest}).
 *   <li>With a store, {@code Installer} discards all records once it has a checked, synced copy of
 *       a snapshot. It checks the copy again after a crash ({@code DamagedReplicaTest}).
 *   <li>Without a store, {@code Installer} discards all records if the sender has discarded them,
 *       and either snapshots are off or the records' content showed that they are not a store's
 *       ({@code terms.plain}). Either side refuses if it holds a store's records, or if {@code
 *       terms.store} shows that it has had a snapshot ({@code DamagedReplicaTest}).
 *   <li>{@code SnapshotCopies.publish} deletes older snapshots once the new one has its final name
 *       ({@code SnapshotCopiesTest}).
 *   <li>{@code IncomingSnapshot} deletes a copy that no pending installation needs ({@code
 *       ReplicaCrashTest}, {@code SnapshotTroubleTest}).
 *   <li>{@code HintStore} deletes a hint once its replica has acknowledged it ({@code
 *       HintStoreTest}).
 * </ul>
 */
package org.ackmark.quorum.scenarios;
