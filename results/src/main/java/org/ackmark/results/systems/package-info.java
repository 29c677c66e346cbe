/**
 * Saved performance and crash test results for storage systems. A results directory contains one
 * data loss file per setting and file system, and one performance file per setting.
 *
 * <p>Data loss is measured in power-loss tests. Each result is stored with the system's documented
 * loss limit.
 */
package org.ackmark.results.systems;
