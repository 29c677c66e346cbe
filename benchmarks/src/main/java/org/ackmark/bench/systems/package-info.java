/**
 * Three commands that cover the durability guarantees, performance and data loss of third-party
 * storage systems.
 *
 * <pre>
 *   explain   systems.yaml ── Systems ── StorageSystem ── DurabilitySetting ──▶ ExplainText
 *             stored runs ─── LocalCosts ── MeasuredVariant ────────▶
 *
 *   check     DurabilitySetting ── WritePattern ── Probe ── MeasuredWrites ──▶ CheckResult ── CheckText
 *             DiskRequirement, and the doctor's findings ──────────▶
 *
 *             WatchedWorkload ── WorkloadCheck ── MixedProbe ── Headroom ──▶ WorkloadResult ── WorkloadText
 *
 *   systems   settings.yaml ── SettingList ── ListedSetting ── SystemsMeasurement ── CostRuns, LossRuns
 * </pre>
 *
 * <p>The facts about each system, with their sources, are in {@code systems.yaml}, which also
 * documents its keys. A long disk check uses {@code SustainedProbe}. {@code RateDrops} splits the
 * throughput series into plateaus, and the last plateau determines the verdict.
 */
package org.ackmark.bench.systems;
