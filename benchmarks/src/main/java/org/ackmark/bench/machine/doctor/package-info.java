/**
 * Checks whether a machine and a directory are suitable for benchmarking ({@code ackmark doctor}).
 *
 * <pre>
 *   Doctor ── a rule for each id ── ExaminedMachine (facts, options, DirectoryTrials) ──▶ Symptom ──▶ Finding
 *   WorkDirectory   claims the directory, and cleans up what a killed run left there
 * </pre>
 *
 * <p>Each check is a pure function of the collected machine data. {@link Diagnosis} holds and
 * formats the findings.
 */
package org.ackmark.bench.machine.doctor;
