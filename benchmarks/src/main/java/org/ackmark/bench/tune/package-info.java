/**
 * The command {@code ackmark tune}, which finds a log configuration that meets a latency,
 * throughput and durability objective.
 *
 * <pre>
 *   Requirement               the user's objective (Slo, LossBound, CrashKind, ReplicaTerms)
 *     ├── Candidates          selects the configurations that are worth testing
 *     ├── SearchSpace         lists the values to try for each parameter (SearchKnob)
 *     └── Recovery            estimates the crash recovery time
 *   FloorCheck                stops early if the disk is too slow (SyncFloor, SyncProbe)
 *   AlternativeSearch         searches each quorum, then verifies each (TimedTrials, TimeBudget)
 *   Tuner                     does both for one quorum or number of shards
 *     ├── RisingSearch        selects the two best configurations, if no rate is given
 *     ├── KnobSearch          tunes the parameters at a fixed rate (TrialTable)
 *     ├── LossJudge           rejects configurations that violate their durability guarantee
 *     ├── Verification        retests the best configurations (VerifiedSetting, BoundVerdict)
 *     └── HighestRate         tests the best configuration at other rates, if no rate is given
 *   ZoneLoads                 tests other leader locations and availability zone outages
 *   TuneSession               runs these steps and saves the results (LoadTrials, LossCheck)
 * </pre>
 *
 * <p>A configuration can do well in short tests by chance (see TUNA, EuroSys 2025). The verdict
 * therefore comes only from a separate verification, which retests the best configurations on new
 * files and in alternating order. The tuner does not access logs, disks or clocks directly, so
 * tests can simulate them.
 */
package org.ackmark.bench.tune;
