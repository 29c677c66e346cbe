package org.ackmark.bench.machine.doctor;

import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.process.TerminalWidth;
import org.ackmark.results.judge.verdict.DurableSyncs;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;

/**
 * The results of the {@code ackmark doctor} checks, which determine whether a machine is suitable
 * for benchmarking.
 *
 * @param findings one finding per check, ordered by ID. If a prerequisite check fails, the list
 *     contains only the prerequisite checks. The findings of followers come last, host by host
 * @param strict whether warnings also prevent the benchmark from running
 */
public record Diagnosis(List<Finding> findings, boolean strict) {
  private enum Needed implements Evidence {
    DURABLE_SYNCS
  }

  /** Returns whether the directory is fit to measure durable writes on. */
  public Verdict verdict() {
    if (refused()) {
      return new Verdict.Failed("a check refused the machine or the directory");
    }
    Verdict syncs = DurableSyncs.of(findings);
    if (syncs instanceof Verdict.Failed) {
      return syncs;
    }
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case DURABLE_SYNCS -> DurableSyncs.gap(findings);
            },
        syncs.sentence());
  }

  /** Returns the diagnosis of all hosts, which is as strict with these findings of followers. */
  public Diagnosis with(List<Finding> ofFollowers) {
    return new Diagnosis(Stream.concat(findings.stream(), ofFollowers.stream()).toList(), strict);
  }

  public List<Finding> of(Severity severity) {
    return findings.stream().filter(f -> f.severity() == severity).toList();
  }

  /** Returns a paragraph for each check that passed, which {@link #text} only counts. */
  public String passedText() {
    return DoctorText.passed(this, TerminalWidth.columns());
  }

  /** Returns whether a run must not start. It may start where syncs are not durable. */
  public boolean refused() {
    return !of(Severity.REFUSAL).isEmpty() || (strict && !of(Severity.WARNING).isEmpty());
  }

  /** Returns a paragraph for each finding with advice, and the verdict. */
  public String text() {
    return DoctorText.render(this, TerminalWidth.columns());
  }

  /** Returns a line for each warning, or the full text of a refusal; empty if all is fine. */
  public String briefText() {
    return BriefDiagnosis.render(this, TerminalWidth.columns());
  }
}
