/**
 * Checks whether a disk can carry a system at a setting. The probe writes as the system does, and
 * the result is compared with the requirements of the user or of the system's makers.
 *
 * <pre>
 *   StorageSystem, Setting ── WritePattern ──▶ Probe ──▶ MeasuredWrites ◀── DiskRequirement
 *   Doctor ── do syncs reach the device? ──────────────▶ CheckResult ── CheckText
 * </pre>
 *
 * <p>A long check uses {@code SustainedProbe}. {@code RateDrops} divides its series into plateaus,
 * and the last one is judged.
 */
package org.ackmark.bench.check;
