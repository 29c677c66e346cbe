/**
 * Tests whether a candidate build performs differently from a base build, and with what confidence.
 *
 * <p>The sample unit is one repetition (block) if two builds ran interleaved in one run ({@link
 * org.ackmark.results.compare.PairedComparison}), and one whole run if runs are compared with
 * stored runs ({@link org.ackmark.results.compare.SessionComparison}); single operations are never
 * counted as trials. Each variant has one primary metric, declared in the profile; only primary
 * metrics get a verdict, and their p values are corrected as one family (Holm). A verdict needs an
 * interval that lies wholly on one side of the margin, and a p value that is still significant
 * after the correction.
 */
package org.ackmark.results.compare;
