package org.ackmark.bench.machine.doctor;

import java.util.List;
import org.ackmark.bench.process.TerminalWidth;
import org.ackmark.results.Finding;
import org.ackmark.results.Finding.Severity;

/**
 * The doctor's findings.
 *
 * @param findings one for each check, by id; only those of the decisive checks if one of them
 *     refuses
 * @param strict whether to refuse if there are warnings
 */
public record Diagnosis(List<Finding> findings, boolean strict) {
  public List<Finding> of(Severity severity) {
    return findings.stream().filter(f -> f.severity() == severity).toList();
  }

  /** Returns a paragraph for each check that passed, which {@link #text} only counts. */
  public String passedText() {
    return DoctorText.passed(this, TerminalWidth.columns());
  }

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
