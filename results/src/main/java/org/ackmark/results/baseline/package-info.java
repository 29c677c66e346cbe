/**
 * Stores baselines, which are the sets of reference runs used in regression checks. A baseline is
 * identified by its machine, benchmark profile and name. It becomes usable once it has at least
 * three runs, made on at least two different days. It expires 90 days after its latest run.
 */
package org.ackmark.results.baseline;
