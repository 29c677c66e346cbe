/**
 * Benchmark profiles: YAML files that define the log variants and workloads of a run.
 *
 * <pre>
 *   file.yaml ── extends ──▶ quick.yaml      YamlReader parses each file
 *        └──────── merged ───────┘           ProfileReader merges their keys
 *                    │ ◀── -p key=value      Overrides applies the command line
 *                    ▼
 *   Profile: variants × workloads            ProfileReader validates keys and values
 *                    │
 *                    ▼
 *   Points                                   the configurations to measure
 * </pre>
 *
 * <p>A profile is either built in, such as {@code quick}, or read from a file. A profile name is
 * treated as a file path if it contains a slash or ends in {@code .yaml} or {@code .yml}.
 *
 * <p>{@code benchmarks/docs/profiles.md} describes each key. A test checks that page against the
 * keys that this package accepts.
 */
package org.ackmark.bench.profile;
