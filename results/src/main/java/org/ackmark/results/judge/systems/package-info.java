/**
 * Saved performance and crash test results for storage systems. A results directory contains one
 * performance file for each durability setting of a system. It also contains one data loss file for
 * each combination of setting and file system.
 *
 * <p>Data loss is measured in power-loss tests. Each result is stored with the system's documented
 * loss limit.
 */
package org.ackmark.results.judge.systems;
