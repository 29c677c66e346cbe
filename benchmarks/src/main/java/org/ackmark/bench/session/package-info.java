/**
 * A recorded run, whatever it measures: claimed directory, doctor, files, Ctrl-C, resuming.
 *
 * <pre>
 *   RecordedSession ── SessionOptions (where, on which terms)
 *      ├── WorkDirectory, Doctor, ReplicaHosts, RunDirectory (new, or reopened)
 *      └── Experiment.measure(Recording) ── BlockProbe, BlockRecord
 * </pre>
 *
 * <p>Each kind of measurement implements {@link org.ackmark.bench.session.Experiment}.
 */
package org.ackmark.bench.session;
