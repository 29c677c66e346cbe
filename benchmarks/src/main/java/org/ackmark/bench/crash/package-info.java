/**
 * Implements {@code ackmark crash}, which selects the kinds of crash that this machine supports,
 * runs a test ("lab") for each, and records the results.
 *
 * <pre>
 *   CrashCommand ── CrashSession ── Labs ──▶ killed       kills a process
 *                                            simulated    cuts the power of a disk in memory
 *                                            power        cuts the power under a real file system,
 *                                              │          or makes its disk fail
 *                                              └──▶ cause names the sync that a failing state lacks
 *                                            driver       kills any program
 *                                              └──▶ lab   the script, and the checks of all labs
 * </pre>
 */
package org.ackmark.bench.crash;
