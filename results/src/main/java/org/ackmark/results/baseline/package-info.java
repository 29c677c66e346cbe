/**
 * Baselines: sets of runs that later runs are compared with. There is one set for each machine,
 * profile and name. A set is valid once it has three runs from two days, and until 90 days after
 * its last run.
 */
package org.ackmark.results.baseline;
