package org.ackmark.bench.machine.doctor;

import java.util.List;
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

  public boolean refused() {
    return !of(Severity.REFUSAL).isEmpty() || (strict && !of(Severity.WARNING).isEmpty());
  }
}
