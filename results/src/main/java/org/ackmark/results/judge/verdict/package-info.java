/**
 * The rule for every answer that a user may rely on: there is no pass without evidence.
 *
 * <p>Each kind of answer lists what it needs in an enum that implements {@link Evidence}, and gets
 * its {@link Verdict} from an exhaustive switch over that enum. {@code benchmarks/docs/method.md}
 * lists the answers.
 */
package org.ackmark.results.judge.verdict;
