/**
 * The results of crash tests: the content of {@code crash.json}.
 *
 * <p>There is one row per log, kind of crash and file system. Its verdict compares the measured
 * data loss with the log's guarantee. A row has a verdict only if its control tests (cases with a
 * known result) passed. {@code ReplicaLoss} is the row of {@code replica-losses.json}.
 *
 * <p>{@code Breach}, {@code WorstLoss} and {@code CrashAnswer} decide. {@code LossLabels}, {@code
 * CrashAnswerText} and {@code CoverageText} word what they find.
 */
package org.ackmark.results.judge.crash;
