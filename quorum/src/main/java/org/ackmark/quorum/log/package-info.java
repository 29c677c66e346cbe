/**
 * A replicated log with a fixed leader, built on one local write-ahead log per replica.
 *
 * <pre>
 *  append, await        LeaderStart: promises, the best history, W adoptions
 *       |                    |
 *   QuorumWal ------- Leadership (one term) ---- TermWatermarks: the W-th largest LSN of each level
 *       |               |         |
 *  Acknowledgements     |    FollowerLink ...  one for each follower, fed from
 *  (waiting callers)    |         |            Tail (memory), own log, or snapshot (SnapshotSender)
 *                       |         |  Adopt, Append, Install
 *                    Replica   Replica ...     a log of any variant, a TermFile, an Installer
 * </pre>
 *
 * <h2>The rules</h2>
 *
 * A <em>term</em> is one start of a leader; {@link org.ackmark.quorum.log.Term} ensures that no two
 * starts have the same term. A replica that has <em>promised</em> a term refuses every lower one. A
 * replica that has <em>adopted</em> a term has the whole history of that term's leader, as it was
 * when the term began, in its log, synced; all records that the log received since then came from
 * that leader, in order. Records contain no term, so their bytes are the same as in a single log.
 * Each replica separately stores the LSN range of each term, called a <em>run</em>.
 *
 * <ol>
 *   <li>A leader stores its own promise of a new term and then asks the other replicas for theirs.
 *       With N − W + 1 promises, including its own, it chooses the history with the highest
 *       (adopted term, last LSN). It waits for W promises if that is more: it can't serve without W
 *       replicas, and if one of them has promised a higher term, the leader learns of it before it
 *       decides anything.
 *   <li>The leader brings its own log to that history: it truncates divergent records, fetches
 *       missing records, syncs everything and adopts the term.
 *   <li>Every follower does the same. The leader serves when W replicas, including itself, have
 *       adopted the term.
 *   <li>A record is acknowledged at a level when W replicas that have adopted the term have it at
 *       that level. The leader's own log counts like any other.
 * </ol>
 *
 * <h2>Why no acknowledged record is lost</h2>
 *
 * <b>One record for each LSN in a term.</b> A leader assigns each LSN once in its term, because it
 * can truncate its log only by starting another term. So if two logs both name term t at LSN l,
 * they hold the same records up to l: two logs agree up to the highest LSN at which both name the
 * same term. This requires the runs to be right at every moment of a change. When a log is brought
 * to another history, its new runs are stored after the truncation and before the first new record.
 * Runs that extend beyond the log's end have no meaning yet. They are kept, because the log may
 * have lost records that it will receive again.
 *
 * <p><b>A record acknowledged in term t is in every later history.</b> The record is on W replicas
 * that had adopted t and had promised no higher term. A later leader u has N − W + 1 promises, so
 * at least one of these W replicas, q, is among them, and q reported its log after it had
 * acknowledged the record. Let v be the highest adopted term among the promises; v ≥ t. If v = t,
 * all logs that adopted t are prefixes of one another, and the longest one holds the record, since
 * q's does. If v &gt; t, the leader of v adopted a history that holds the record (by induction: it
 * asked for promises before u did, and after q had acknowledged the record, or q would have refused
 * to), and every replica that adopted v holds it.
 *
 * <p><b>A log that is being changed from one history to another</b> has adopted a term a, but may
 * hold neither history completely. It has lost only records that the new history does not hold, so
 * no acknowledged ones. What it has received is a prefix of the new history, which holds every
 * record acknowledged in a or before. So when two promises with the same adopted term a are
 * compared, the longer log holds every acknowledged record of the shorter one, even if one of the
 * logs is being changed. This is why a replica adopts a term at the end, and not when it truncates
 * its log.
 *
 * <p><b>A replica's reports are valid only until it restarts.</b> Promises, adoptions and runs are
 * synced before the replica replies, whatever the log's variant. For its records it reports three
 * watermarks, together with its restart count. A replica that restarts without the records that it
 * had not synced reports lower watermarks under a new number, and late replies from before the
 * restart do not count.
 *
 * <h2>State after a crash at each step</h2>
 *
 * "Stored" means: written to the file {@code terms} and synced. Each entry describes a crash of one
 * replica before, during or after the step, in which it loses everything that it had not synced.
 * Any number of replicas may crash at once. H is the history with which the leader's term t begins,
 * and m is the last LSN up to which a replica agrees with H.
 *
 * <ul>
 *   <li><b>Promise</b> t, stored before the reply. Either the old promise is left, and no leader
 *       received the new one; or the new promise is left, and the leader asks again. Records that
 *       the replica had reported but not synced may be lost. If H consisted of them, no other
 *       replica has them, none was acknowledged, and the leader starts again.
 *   <li><b>The leader's own promise</b>, stored before it asks other replicas. Its next start uses
 *       a higher term, so no term is used twice.
 *   <li><b>Adopt</b> t. First the log is truncated at m; a crash leaves it whole or truncated. The
 *       removed records are not in H, so they were not acknowledged, and the next leader compares
 *       again.
 *   <li>Then the runs of H are stored. The log ends at m and has the old runs or those of H, which
 *       are the same up to m.
 *   <li>Then the rest of H is appended and synced. A crash leaves any prefix of H, and the adopted
 *       term has not changed. The log may be shorter but never wrong, because the runs below its
 *       end are those of H.
 *   <li>Then t is stored as adopted. Without it, the leader asks again. With it, the replica holds
 *       H permanently and counts for the next start.
 *   <li><b>Append</b>. Each replica has some prefix of the leader's log. Records that were not
 *       acknowledged are indeterminate: the next leader may keep them or not. Acknowledged records
 *       are synced on W replicas, and any N − W + 1 promises include one of these.
 *   <li><b>Low-water mark</b>. The leader raises it when W copies are synced up to it and its own
 *       snapshot is durable; a follower, when its own log and its own copy of the snapshot are. The
 *       marks may differ: records below a replica's mark are in its snapshot.
 *   <li><b>Install a snapshot</b>. Its parts are in a file that is not used until it is complete
 *       and synced. Then the intention is stored, and every opening completes the rest before the
 *       replica replies to anything: skip the log to the end of the snapshot, give the snapshot its
 *       name, delete older ones, store that all of this is done. Each of these steps can be
 *       repeated.
 *   <li><b>Truncation by the caller</b> ({@code truncateAfter}). The leader starts again on the
 *       same node, and H is its own log up to the truncation. With W adoptions the log is
 *       truncated. With fewer, the next start finds the log either whole or truncated, and
 *       continues in a new term, so LSNs that are reused never collide with old LSNs of the same
 *       term.
 * </ul>
 *
 * <p>{@code LogScheduleIT} crashes replicas at random moments and detects every rule that {@code
 * LogMutant} breaks. {@code ReplicaCrashTest} crashes one replica before every operation on its
 * disk. {@code TermFileTest}, {@code PromiseTest}, {@code RestartTest}, {@code CatchUpTest} and
 * {@code IncompleteWriteTest} test single steps.
 *
 * <h2>Why simpler rules would be unsafe</h2>
 *
 * <ul>
 *   <li>A replica keeps its own runs below those of the leader, which begin at the leader's
 *       low-water mark. Otherwise it would no longer know in which term it wrote those records. A
 *       third replica could then not be compared with it and would truncate acknowledged records.
 *       If no common term is known, nothing is truncated, and the replica gets a snapshot.
 *   <li>Runs are never shortened to the end of the log. Otherwise a replica that lost unsynced
 *       records at its end would receive them again and assign them to an older term.
 *   <li>The leader reads its own watermarks, and records to be sent, before it checks that its own
 *       promise is still valid. Another leader may have truncated the leader's log and filled it
 *       again, and then an LSN and a term would identify two records.
 *   <li>A follower gets the leader's snapshot before it deletes records. Otherwise these records
 *       would be on only one disk, however large W is.
 *   <li>A pending truncation names its term, and is given up if the leader's own copy has another
 *       term: another leader may have acknowledged the records that it would remove.
 *   <li>Followers are compared with everything that the leader's own copy knows, not with the
 *       history that the leader chose, because the holder of that history may know fewer terms.
 * </ul>
 *
 * <p>Sources: viewstamped replication (Oki and Liskov 1988; Liskov and Cowling 2012) for promises
 * and the adopted term ("last normal view"); Raft (Ongaro and Ousterhout 2014, and Ongaro's thesis,
 * 10.2.1, for the leader's sync that overlaps the network) for matching by LSN and term; Flexible
 * Paxos (Howard and others 2016) for quorums of N − W + 1 and W.
 *
 * <p>Depends on {@code org.ackmark.wal} and {@code org.ackmark.quorum.net}. It blocks only for
 * disks and callers, starts no threads except those of {@link org.ackmark.quorum.log.Workers}, and
 * runs unchanged in a simulation.
 */
package org.ackmark.quorum.log;
