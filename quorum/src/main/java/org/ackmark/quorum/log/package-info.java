/**
 * A replicated log with a fixed leader, built on one local write-ahead log per replica.
 *
 * <pre>
 *  append, await        LeaderStart: starts a new term (rules 1 to 3 below)
 *       |                    |       Promises (with a Survey of identities), then HistoryFetch
 *   QuorumWal ------- Leadership (one term) ---- TermWatermarks: the W-th largest LSN of each level
 *       |               |         |              RosterKeeper: which directory serves each member
 *  AppendGate, OwnDisk  |    FollowerLink ...  one for each follower: a FollowerSession, and a
 *  Acknowledgements     |         |            FollowerFeed from the Tail, the own log or a snapshot
 *  (waiting callers)    |         |  Describe, Enrol, Adopt, Append, Install
 *                    Replica   Replica ...     an Acceptor, a log of any variant, a TermFile
 * </pre>
 *
 * <h2>The rules</h2>
 *
 * There are N replicas, and W of them form a write quorum. A <em>history</em> is the sequence of
 * records in a log, together with their terms. A new <em>term</em> begins each time a leader
 * starts; {@link org.ackmark.quorum.log.Term} ensures that no two starts have the same term.
 *
 * <p>A replica that has <em>promised</em> a term refuses requests with a lower term. A replica
 * <em>adopts</em> a term once it has stored and synced the whole history with which the leader
 * began that term. All records that the replica appends afterwards come from that leader, in order.
 *
 * <p>Records contain no term, so their bytes are the same as in an unreplicated log. Each replica
 * separately stores the LSN range of each term, called a <em>run</em>.
 *
 * <ol>
 *   <li>A leader asks all replicas to describe themselves. When enough of them match its log, it
 *       stores its own promise of a new term and then asks the other replicas to promise the same
 *       term. It waits for N − W + 1 promises or W promises, whichever number is larger, counting
 *       its own. Among these replicas, it chooses the history with the highest adopted term, and
 *       breaks ties by the highest last LSN. Safety needs only N − W + 1 promises. However, the
 *       leader needs W replicas to serve writes anyway. Waiting for W promises reveals, before a
 *       history is chosen, whether any of these replicas has promised a higher term.
 *   <li>The leader makes its own log match the chosen history: it truncates divergent records,
 *       fetches missing records, syncs everything and adopts the term.
 *   <li>Every follower updates its log and adopts the term in the same way. The leader begins to
 *       accept records when W replicas, including its own, have adopted the term.
 *   <li>A record is acknowledged at a durability level when W replicas that have adopted the term
 *       have it at that level. The leader's own log counts like any other.
 * </ol>
 *
 * <h2>Why no acknowledged record is lost</h2>
 *
 * <b>One record for each LSN in a term.</b> A leader assigns each LSN once in its term, because it
 * can truncate its log only by starting another term. So if two logs have the same term at some
 * LSN, they hold the same records up to that LSN. This argument requires the stored runs to be
 * correct even while a log is being changed. So when a log is updated to match another history, its
 * new runs are stored after the truncation and before the first new record. Runs that extend beyond
 * the log's end have no meaning yet. They are kept, because the log may have lost records that it
 * will receive again.
 *
 * <p><b>A record acknowledged in term t is in every later history.</b> The record is on W replicas
 * that had adopted t and had promised no higher term. A later leader u has N − W + 1 promises, so
 * at least one of these promises comes from one of the W replicas. Call that replica q. It reported
 * its log after it had acknowledged the record. Let v be the highest adopted term among the
 * promises; v ≥ t. If v = t, all logs that adopted t are prefixes of one another, and the longest
 * one holds the record, because the log of q holds it. If v &gt; t, the leader of v adopted a
 * history that holds the record, so every replica that adopted v holds the record too. This follows
 * by induction, because the leader of v collected its promises before u did, but after q had
 * acknowledged the record. (If q had promised v first, it would have refused the record.)
 *
 * <p><b>A log that is being changed from one history to another</b> still has its old adopted term,
 * A, but may hold neither history completely. The records that it has truncated are not in the new
 * history, so none of them was acknowledged. The records that it has received are a prefix of the
 * new history, which holds every record acknowledged in term A or earlier. So when two promises
 * with the same adopted term A are compared, the longer log holds every acknowledged record of the
 * shorter one, even if one of the logs is being changed. This is why a replica adopts a term only
 * after its log has caught up, and not when it truncates its log.
 *
 * <p><b>A replica's reports are valid only until it restarts.</b> Promises, adoptions and runs are
 * synced before the replica replies, whatever the log's variant. Records may not be synced yet, so
 * the replica reports three watermarks (its received, written and synced LSNs), together with its
 * restart count. A replica that restarts without the records that it had not synced reports lower
 * watermarks with a higher restart count, and late replies from before the restart do not count.
 *
 * <h2>Replicas that are not what the leader expects</h2>
 *
 * The argument above assumes that each member keeps its own directory. {@code IdentityCheck} tests
 * that, from what the directory has stored ({@code Membership}) and what the others remember of it
 * ({@code Roster}). Every request names the opening of the replica that was checked.
 *
 * <table>
 *   <caption>Mistakes</caption>
 *   <tr><th>the directory<th>found by<th>role
 *   <tr><td>is of another log<td>the log's ID; without one, where its records came from<td>none
 *   <tr><td>is of another node<td>its node; without one, the same opening answers twice<td>none
 *   <tr><td>has other members, W or snapshot setting<td>its stored settings<td>none
 *   <tr><td>is empty<td>the roster names another directory ID<td>none
 *   <tr><td>is empty, in a log whose first directories were not<td>the log's origin<td>joins, but
 *       its promise does not count
 *   <tr><td>is an older copy<td>the roster names a later term, LSN or generation<td>behind
 *   <tr><td>has lost all segments<td>its term file, when it opens<td>behind
 *   <tr><td>is a prepared replacement<td>its mark<td>behind
 *   <tr><td>is a copy that no roster shows to be older<td>nothing, unless a replica knows a later
 *       record to be committed<td>member; but its terms differ from the lost ones, and the holders of
 *       committed records refuse to truncate them
 * </table>
 *
 * <p><b>A replica that is behind</b> has lost records and promises. A start needs N − W + 1
 * promises without it. The leader gives it a new generation in the roster, and counts it when two
 * things hold. First, it has adopted the term and synced the log as far as that went when it was
 * found, so it holds whatever it once acknowledged. Second, min(W, N − W + 1) other replicas have
 * stored the new generation while they followed this term. Every set of promises includes one of
 * them. So no higher term had begun with a promise that the replica forgot, and a start that is in
 * progress learns that such a promise no longer counts. This follows the crash vectors of Michael
 * and others (2017).
 *
 * <p><b>A log's ID is chosen like a value in Paxos.</b> A leader that finds no established ID takes
 * the one that goes with the chosen history, or draws one. Replicas store it before they adopt the
 * term, and until it is established a later leader may replace it. The leader declares it
 * established when W replicas have adopted the term, and serves when W have stored that. New
 * directories, restored ones and those of versions without identities all take this way.
 *
 * <table>
 *   <caption>Crash points</caption>
 *   <tr><th>last durable step<th>what the next start finds
 *   <tr><td>a directory has its own ID, and the file has version 2<td>its terms and records, unchanged
 *   <tr><td>fewer than W have adopted a term under the log's ID<td>that ID or none; it may draw another
 *   <tr><td>W have adopted such a term<td>that ID, with the best history
 *   <tr><td>some have stored that it is established<td>that ID, in either way
 *   <tr><td>a replacement is prepared, or has some records<td>a replica that is behind
 *   <tr><td>some have stored its generation<td>the same; it gets the next generation
 *   <tr><td>it has stored that it counts<td>a member
 * </table>
 *
 * <h2>State after a crash at each step</h2>
 *
 * "Stored" means: written to the file {@code terms} and synced. Each entry describes a crash of one
 * replica before, during or after the step, in which it loses everything that it had not synced.
 * Any number of replicas may crash at once. H is the history with which the leader's term t begins,
 * and m is the last LSN up to which a replica agrees with H.
 *
 * <ul>
 *   <li><b>Promise</b> t, stored before the reply. If the crash leaves the old promise on disk, no
 *       leader has received the new promise. If it leaves the new promise, the leader simply
 *       repeats its request. Records that the replica had reported but not synced may be lost. If
 *       the leader needed those records for H, it repeats its start-up.
 *   <li><b>The leader's own promise</b>, stored before it asks other replicas. Its next start uses
 *       a higher term.
 *   <li><b>Adopt</b> t. First the log is truncated at m; a crash leaves it whole or truncated. The
 *       removed records are not in H, so they were not acknowledged, and the next leader compares
 *       the logs again.
 *   <li>Then the runs of H are stored. The log ends at m and has the old runs or those of H, which
 *       are the same up to m.
 *   <li>Then the rest of H is appended and synced. A crash leaves any prefix of H, and the adopted
 *       term has not changed. The log may be shorter but never wrong, because the runs below its
 *       end are those of H.
 *   <li>Then t is stored as adopted. If the crash comes before this step, the leader repeats its
 *       request. After this step, the replica holds H permanently and reports t as its adopted term
 *       to the next leader.
 *   <li><b>Append</b>. Each replica has some prefix of the leader's log. Records that were not
 *       acknowledged are indeterminate: the next leader may keep them or not. Acknowledged records
 *       are synced on W replicas, and any N − W + 1 promises include one of these replicas.
 *   <li><b>Raise the low-water mark</b> (the first LSN to keep). The leader raises its mark when W
 *       replicas have synced their logs up to the new mark and the leader's snapshot is durable. A
 *       follower raises its mark when its own log is synced that far and its own copy of the
 *       snapshot is durable. The replicas' marks may differ safely, because the records below a
 *       replica's mark are in its snapshot.
 *   <li><b>Install a snapshot</b>. The received chunks go into a temporary file, which is not used
 *       until it is complete and synced; a failure before that only deletes the file. Then the
 *       installation is stored as pending. The replica advances its log to the end of the snapshot,
 *       renames the file, deletes older snapshots and stores the installation as complete. After a
 *       crash, the replica finishes a pending installation before it answers any request. Each of
 *       these steps can be repeated. It checks the copy again first, and does not open if a damaged
 *       one would replace records.
 *   <li><b>Mark the log as a store's</b> ({@code StoredSnapshot}), after its first snapshot has a
 *       name and before the low-water mark rises for it. After a crash, the opening finds the
 *       snapshot and sets the mark.
 *   <li><b>Truncation by the caller</b> ({@code truncateAfter}). The leader starts again on the
 *       same node, and H is its own log up to the truncation. If that removes committed records,
 *       each replica first stores that its knowledge of them has ended. The truncation is permanent
 *       once W replicas have adopted the new term. If a crash occurs before then, the next leader
 *       finds the log either whole or truncated. That leader starts a new term, so no LSN is used
 *       twice within one term.
 * </ul>
 *
 * <p>{@code LogScheduleIT} crashes replicas at random moments. When {@code LogMutant} deliberately
 * breaks a rule, that test detects the violation. {@code ReplicaCrashTest} crashes one replica
 * before every operation on its disk. {@code TermFileTest}, {@code PromiseTest}, {@code
 * RestartTest}, {@code CatchUpTest} and {@code IncompleteWriteTest} test single steps. {@code
 * OperatorScheduleIT} adds an operator's mistakes, and removes each guard against them in turn;
 * {@code UpgradeTest} crashes the first start. {@code ServiceScheduleIT} checks that backups
 * restore, and that enough sound replicas serve whatever the others do. {@code DamageScheduleIT}
 * damages the files of one replica.
 *
 * <h2>Why simpler rules would be unsafe</h2>
 *
 * <ul>
 *   <li>A replica keeps its own runs for the records below the leader's low-water mark, which the
 *       leader's runs do not cover. Otherwise the terms of those records would be lost. A third
 *       replica could then not compare its log with this replica's log, and would truncate
 *       acknowledged records. If no common term is known, nothing is truncated, and the replica
 *       gets a snapshot.
 *   <li>Runs are never shortened to the end of the log. Otherwise a replica that lost unsynced
 *       records at its end would receive them again and assign them to an older term.
 *   <li>The leader first reads its watermarks and the records to send, and only then checks that
 *       its own replica has not promised a higher term. In the opposite order, a newer leader could
 *       truncate and refill the local log between the check and the read. The same LSN and term
 *       would then identify two different records.
 *   <li>A follower gets the leader's snapshot before it deletes records. Otherwise these records
 *       would be on only one disk, however large W is.
 *   <li>A truncation request carries the term in which it was made, and is abandoned if the
 *       leader's own replica has moved to another term. Otherwise it could remove records that
 *       another leader has acknowledged.
 *   <li>A follower's log is compared with all runs stored on the leader's own replica, not just
 *       with the runs of the chosen history. The replica that supplied that history may have stored
 *       fewer terms.
 * </ul>
 *
 * <p>Sources: viewstamped replication (Oki and Liskov 1988; Liskov and Cowling 2012) for promises
 * and the adopted term ("last normal view"); Raft (Ongaro and Ousterhout 2014, and Ongaro's thesis,
 * 10.2.1, for the leader's sync that overlaps the network) for matching by LSN and term; Flexible
 * Paxos (Howard and others 2016) for quorums of N − W + 1 and W.
 *
 * <p>Depends on {@code org.ackmark.wal} and {@code org.ackmark.quorum.net}. This package blocks
 * only for disk I/O and in the blocking methods that applications call. It starts no threads except
 * those of {@link org.ackmark.quorum.log.Workers} and one that waits for the leader's own disk, and
 * runs unchanged in a simulation.
 */
package org.ackmark.quorum.log;
