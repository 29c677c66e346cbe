/**
 * Measures what an acknowledgement is worth: writes a script to a log, crashes it, and compares the
 * rest with the script and with what had been acknowledged.
 *
 * <pre>
 *   RecordScript --records--&gt; OpenedLog (a store over a variant, or a foreign log) --acks--&gt; AcknowledgedRecords
 *                          | crash
 *                          v
 *                       Inspection (recovery, comparison with the script) --RecoveryFinding--&gt; AcknowledgedRecords --Loss--&gt; CrashTally
 * </pre>
 *
 * <p>The classes of crashes differ only in how the crash happens: {@code killed} kills processes,
 * {@code power} records the writes of a block device with a volatile cache and builds the states it
 * may have after a crash, and {@code simulated} uses the simulated disk. One inspection judges what
 * is found, and one witness what is lost. The package {@code driver} does the same for other
 * programs, whose drivers say what was written and what is found.
 */
package org.ackmark.bench.crash.lab;
