/**
 * The command {@code ackmark tune}, which finds a setting that meets an objective.
 *
 * <pre>
 *   Requirement (Slo, rate, LossBound, CrashKind, ReplicaTerms) ── Candidates: worth a trial, or ruled out
 *     ├── SearchSpace: the values of each SearchKnob that can matter here
 *     └── Recovery: recovery times
 *   FloorCheck ── SyncFloor, by SyncProbe: ends at once if the device is too slow
 *   Tuner ── TimedTrials: keeps the TimeBudget
 *     ├── KnobSearch, with its TrialTable; after RisingSearch if no rate is given
 *     ├── LossJudge: finds settings that break their guarantee
 *     ├── Verification ── VerifiedSetting ── BoundVerdict, by Blocks and Tails; SharedStalls
 *     └── HighestRate: the best setting at other rates, if no rate is given
 *   ZoneLoads: the best setting with the leader elsewhere, and while a zone is down
 *   TuneSession: all of that on this machine, with LoadTrials and LossCheck, as a recorded run
 * </pre>
 *
 * <p>The winner of many short trials may have been lucky, so only the verification decides: new
 * processes, new files, mirrored order (TUNA, EuroSys 2025, reports how often tuners pick lucky
 * runs). The tuner accesses no log, disk or clock itself, and is tested with simulated ones.
 */
package org.ackmark.bench.tune;
