/**
 * Examines whether a machine and a directory are fit to measure on.
 *
 * <pre>
 *   Doctor ── a rule for each id ── ExaminedMachine (facts, options, DirectoryTrials) ──▶ Symptom ──▶ Finding
 *   WorkDirectory   claims the directory, and cleans up what a killed run left there
 * </pre>
 *
 * <p>A rule is a pure function of the subject.
 */
package org.ackmark.bench.machine.doctor;
