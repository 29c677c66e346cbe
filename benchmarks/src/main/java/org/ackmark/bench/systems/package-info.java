/**
 * What other storage systems promise, cost and lose. It holds three commands.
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
 * <p>The facts are data, and each names its source; {@code systems.yaml} explains its keys. A long
 * check uses {@code SustainedProbe}; {@code RateDrops} divides its series into plateaus, and the
 * last one is judged.
 */
package org.ackmark.bench.systems;
