package org.ackmark.bench.machine.doctor;

import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;

/**
 * The result of one {@code ackmark doctor} check: severity, title, evidence and suggested fix.
 *
 * @param fix what to do; null if nothing has to be done
 */
record Symptom(Severity severity, String title, String evidence, String fix, Finding.Fact fact) {
  Symptom(Severity severity, String title, String evidence, String fix) {
    this(severity, title, evidence, fix, Finding.Fact.NONE);
  }

  /** Returns a result without a problem, also if the check does not apply. */
  static Symptom fine(String title, String evidence) {
    return new Symptom(Severity.OK, title, evidence, null);
  }

  /** Returns the result for a fact that the kernel does not reveal. */
  static Symptom unknown(String title) {
    return new Symptom(Severity.OK, title + ": unknown", "the kernel does not report it", null);
  }

  /** Returns a result that is no problem, but matters to readers of the results. */
  static Symptom note(String title, String evidence, String advice) {
    return new Symptom(Severity.OK, title, evidence, advice);
  }

  static Symptom warning(String title, String evidence, String fix) {
    return new Symptom(Severity.WARNING, title, evidence, fix);
  }

  static Symptom refusal(String title, String evidence, String fix) {
    return new Symptom(Severity.REFUSAL, title, evidence, fix);
  }

  Symptom showing(Finding.Fact shown) {
    return new Symptom(severity, title, evidence, fix, shown);
  }

  Finding finding(String id) {
    return new Finding(id, severity, title, evidence, fix, null, fact);
  }
}
