/**
 * The life cycle shared by all recorded runs: locking the work directory, environment checks,
 * result files, Ctrl-C and resuming.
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
