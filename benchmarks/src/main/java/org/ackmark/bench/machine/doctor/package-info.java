/**
 * Examines whether a machine and a directory are fit to measure on.
 *
 * <pre>
 *   Doctor ── a rule for each id ── ExaminedMachine (facts, options, DirectoryTrials) ──▶ Symptom ──▶ Finding
 *   WorkDirectory   claims the directory, and cleans up what a killed run left there
 * </pre>
 *
 * <p>Each rule is a pure function of the examined machine. The {@link Diagnosis} holds the
 * findings, and renders them.
 */
package org.ackmark.bench.machine.doctor;
