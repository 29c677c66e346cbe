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
 * <p>A profile is built in, such as {@code quick}, or is a file, named by a path that contains a slash or
 * ends in {@code .yaml} or {@code .yml}.
 *
 * <p>{@code benchmarks/docs/profiles.md} describes each key; a test compares it with the readers.
 */
package org.ackmark.bench.profile;
