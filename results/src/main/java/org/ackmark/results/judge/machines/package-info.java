/** Ranks disks from many benchmark runs, grouped by measurement method and with optional prices. */
package org.ackmark.results.judge.machines;
