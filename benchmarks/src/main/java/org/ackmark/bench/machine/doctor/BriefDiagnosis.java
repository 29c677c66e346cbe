package org.ackmark.bench.machine.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;
import org.ackmark.results.text.Wrapping;

/**
 * Formats the results of the {@code ackmark doctor} checks briefly, with one line per warning.
 * Findings that are normal for a virtual machine are merged into one line. If a failed check
 * prevents the benchmark from running, the full report is shown, because the user must fix the
 * problem.
 */
final class BriefDiagnosis {
  private static final String SYNC_TIME = "D15";
  private static final String DISCARD = "D17";
  private static final String VIRTUAL = "D27";

  private BriefDiagnosis() {}

  /** Returns the lines; nothing if all is fine on a physical machine. */
  static String render(Diagnosis diagnosis, int width) {
    if (diagnosis.refused()) {
      return DoctorText.render(diagnosis, width);
    }
    List<String> virtual =
        diagnosis.findings().stream()
            .filter(f -> f.id().equals(VIRTUAL) && f.fix() != null)
            .map(BriefDiagnosis::host)
            .toList();
    List<Finding> usual =
        diagnosis.findings().stream()
            .filter(f -> virtual.contains(host(f)) && isUsualWhenVirtual(f))
            .toList();
    boolean alone = diagnosis.findings().stream().allMatch(f -> f.node() == null);
    List<String> lines = new ArrayList<>();
    diagnosis.of(Severity.WARNING).stream()
        .filter(warning -> !usual.contains(warning))
        .forEach(warning -> lines.addAll(lines(warning, width)));
    if (!virtual.isEmpty()) {
      String ids = usual.stream().map(Finding::id).distinct().collect(Collectors.joining(", "));
      String text =
          "%sa virtual machine: durability depends on the hypervisor (%s)"
              .formatted(alone ? "" : String.join(", ", virtual) + ": ", ids);
      lines.addAll(Wrapping.beside("note     ", text, width));
    }
    if (!lines.isEmpty()) {
      String fixes = alone ? "ackmark doctor shows the fixes" : "the report shows the fixes";
      lines.add(DoctorText.answer(diagnosis) + "; " + fixes);
    }
    return lines.stream().map(line -> line + System.lineSeparator()).collect(Collectors.joining());
  }

  private static String host(Finding finding) {
    return finding.node() == null ? "the leader" : finding.node();
  }

  /** Virtual disks claim to rotate. A sync that is faster than any device is never usual. */
  private static boolean isUsualWhenVirtual(Finding finding) {
    return finding.fix() != null
        && switch (finding.id()) {
          case SYNC_TIME -> finding.fact() == Finding.Fact.DISK_CLAIMS_TO_ROTATE;
          case DISCARD, VIRTUAL -> true;
          default -> false;
        };
  }

  private static List<String> lines(Finding warning, int width) {
    String begin = "warning  " + warning.id() + " ";
    String whole = warning.title() + " (" + warning.evidence() + ")";
    boolean fits = begin.length() + whole.length() <= width;
    return Wrapping.beside(begin, fits ? whole : warning.title(), width);
  }
}
