/**
 * Checks whether a machine and a directory are suitable for benchmarking ({@code ackmark doctor}).
 *
 * <pre>
 * ExaminedMachine  holds the machine details, the options and the I/O test results
 * Doctor           applies each check to the ExaminedMachine
 * Symptom          is the result of one check, and is stored as a Finding
 * WorkDirectory    locks the data directory, and deletes the files left by a killed run
 * </pre>
 *
 * <p>Each check is a pure function of the collected machine data. {@link Diagnosis} holds and
 * formats the findings.
 */
package org.ackmark.bench.machine.doctor;
