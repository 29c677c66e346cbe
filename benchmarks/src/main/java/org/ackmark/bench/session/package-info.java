/**
 * The steps that all benchmark runs share: locking the work directory, checking the environment,
 * writing the result files, handling Ctrl-C, and resuming after an interruption.
 *
 * <pre>
 *   RecordedSession ── SessionOptions (directories, strictness of the checks)
 *      ├── WorkDirectory, Doctor, ReplicaHosts, RunDirectory (new, or reopened)
 *      └── Experiment.measure(Recording) ── BlockProbe, BlockRecord
 * </pre>
 *
 * <p>Each kind of measurement implements {@link org.ackmark.bench.session.Experiment}.
 */
package org.ackmark.bench.session;
