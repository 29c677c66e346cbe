package org.ackmark.bench.machine.doctor;

import java.util.stream.Collectors;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;
import org.ackmark.results.text.Wrapping;

/**
 * Formats the results of {@code ackmark doctor} for the terminal. Problems are listed first, and
 * passed checks are only counted.
 */
final class DoctorText {
  private DoctorText() {}

  /** Returns a paragraph for each finding with advice, and the verdict. */
  static String render(Diagnosis diagnosis, int width) {
    StringBuilder text = new StringBuilder();
    diagnosis.of(Severity.REFUSAL).forEach(f -> text.append(paragraph("REFUSED", f, width)));
    diagnosis.of(Severity.WARNING).forEach(f -> text.append(paragraph("warning", f, width)));
    diagnosis.of(Severity.OK).stream()
        .filter(f -> f.fix() != null)
        .forEach(f -> text.append(paragraph("note", f, width)));
    if (diagnosis.verdict() instanceof Verdict.Passed passed) {
      Wrapping.beside("checked  ", passed.sentence(), width)
          .forEach(line -> text.append(line).append(System.lineSeparator()));
    }
    return text + verdict(diagnosis) + System.lineSeparator();
  }

  static String passed(Diagnosis diagnosis, int width) {
    return diagnosis.of(Severity.OK).stream()
        .filter(f -> f.fix() == null)
        .map(f -> paragraph("fine", f, width))
        .collect(Collectors.joining());
  }

  private static String verdict(Diagnosis diagnosis) {
    int refusals = diagnosis.of(Severity.REFUSAL).size();
    int warnings = diagnosis.of(Severity.WARNING).size();
    int fine = diagnosis.of(Severity.OK).size();
    String counts =
        "%s refused, %s, %s fine".formatted(refusals, Quantities.count(warnings, "warning"), fine);
    boolean byStrictness = diagnosis.refused() && refusals == 0;
    return "%s (%s%s)"
        .formatted(
            answer(diagnosis), counts, byStrictness ? "; strict mode allows no warnings" : "");
  }

  static String answer(Diagnosis diagnosis) {
    return switch (diagnosis.verdict()) {
      case Verdict.Passed _ -> Terms.PASSED + ": fit to measure on";
      case Verdict.Failed _ ->
          diagnosis.refused()
              ? Terms.FAILED + ": not fit to measure on"
              : Terms.FAILED + ": not fit to measure durable writes on";
      case Verdict.NotJudged _ -> Terms.INCONCLUSIVE + ": syncs may be dropped";
    };
  }

  private static String paragraph(String mark, Finding finding, int width) {
    String evidence = finding.title() + " (" + finding.evidence() + ")";
    // a note has no problem to fix, only advice
    String lead = finding.severity() == Severity.OK ? "; " : ". Fix: ";
    String fix = finding.fix() == null ? "" : lead + finding.fix() + ".";
    String begin = String.format("%-8s %-3s ", mark, finding.id());
    return Wrapping.beside(begin, evidence + fix, width).stream()
        .map(line -> line + System.lineSeparator())
        .collect(Collectors.joining());
  }
}
