/** Joins the verdicts on speed and on the guarantee into the result of a regression check. */
package org.ackmark.results.judge.gate;
