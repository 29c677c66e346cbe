/**
 * The command {@code ackmark tune}, which finds a log configuration that meets a latency,
 * throughput and durability objective.
 *
 * <pre>
 *   Requirement (Slo, rate, LossBound, CrashKind, ReplicaTerms) ── Candidates: worth a trial, or ruled out
 *     ├── SearchSpace: the values of each SearchKnob that can matter here
 *     └── Recovery: recovery times
 *   FloorCheck ── SyncFloor, by SyncProbe: ends at once if the device is too slow
 *   Tuner ── TimedTrials: enforces the TimeBudget
 *     ├── KnobSearch, with its TrialTable; after RisingSearch if no rate is given
 *     ├── LossJudge: finds settings that break their guarantee
 *     ├── Verification ── VerifiedSetting ── BoundVerdict, SharedStalls
 *     └── HighestRate: the best setting at other rates, if no rate is given
 *   ZoneLoads: the best setting with the leader elsewhere, and while a zone is down
 *   TuneSession: all of that on this machine, with LoadTrials and LossCheck, as a recorded run
 * </pre>
 *
 * <p>A configuration can win short trials by chance (see TUNA, EuroSys 2025). The verdict therefore
 * comes only from a separate verification, with new files and alternating order. The
 * tuner does not access logs, disks or clocks directly, so tests can simulate them.
 */
package org.ackmark.bench.tune;
