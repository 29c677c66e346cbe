/**
 * Benchmark profiles: YAML files that define the log variants and workloads of a run.
 *
 * <pre>
 *   file.yaml ── extends ──▶ quick.yaml      text with line and column   YamlReader
 *        └──────── merged ───────┘           mapping over mapping        ProfileReader
 *                    │ ◀── -p key=value                                  Overrides
 *                    ▼
 *   Profile: variants × workloads            strict keys, units, ranges  ProfileReader
 *                    │
 *                    ▼
 *   Points
 * </pre>
 *
 * <p>A profile is embedded ({@code smoke}, {@code quick}, {@code quorum}, {@code quorum-ratis},
 * {@code quorum-faults}, {@code quorum-hedging}, {@code quorum-zones}, {@code gate}, {@code
 * standard}, {@code full}, {@code quorum-full}) or a file, named by a path that contains a slash or
 * ends in {@code .yaml} or {@code .yml}.
 *
 * <p>{@code benchmarks/docs/profiles.md} describes each key; a test compares it with the readers.
 */
package org.ackmark.bench.profile;
