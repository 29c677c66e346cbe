/**
 * From an objective to a setting.
 *
 * <pre>
 *   Requirement (Slo, rate, LossBound, CrashKind, ReplicaTerms) ── Candidates: worth a trial, or ruled out
 *     ├── SearchSpace: the values of each SearchKnob that can matter here
 *     └── Recovery: recovery times
 *   Tuner ── TimedTrials: keeps the TimeBudget
 *     ├── KnobSearch, with its TrialTable; after RisingSearch if no rate is given
 *     ├── LossJudge: finds settings that break their guarantee
 *     ├── Verification ── VerifiedSetting, by Blocks
 *     └── HighestRate: the best at other rates, where none was asked for
 *   TuneSession: all of that on this machine, with LoadTrials and LossCheck, as a recorded run
 * </pre>
 *
 * <p>What short trials find best is as likely lucky as good, so only the verification decides: new
 * processes, new files, mirrored order (TUNA, EuroSys 2025, tells how often tuners pick lucky
 * runs). The tuner itself knows no log, no disk and no clock, and is tested with simulated ones.
 */
package org.ackmark.bench.tune;
