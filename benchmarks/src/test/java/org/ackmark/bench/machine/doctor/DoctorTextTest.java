package org.ackmark.bench.machine.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;
import org.junit.jupiter.api.Test;

class DoctorTextTest {
  private static final Finding FINE =
      new Finding(
          "D14",
          Severity.OK,
          "syncs reach the device",
          "seen",
          null,
          null,
          Finding.Fact.SYNCS_REACH_DEVICE);
  private static final Finding NOTE =
      new Finding("D27", Severity.OK, "a virtual machine", "hypervisor", "ask the provider");
  private static final Finding WARNING =
      new Finding(
          "D08",
          Severity.WARNING,
          "ext4 keeps no journal",
          "journal_task=<none>",
          "x ".repeat(50).strip());
  private static final Finding REFUSAL =
      new Finding("D02", Severity.REFUSAL, "in memory", "tmpfs", "choose a disk");

  private static String render(boolean strict, Finding... findings) {
    return DoctorText.render(new Diagnosis(List.of(findings), strict), 80);
  }

  @Test
  void shouldPutProblemsFirstAndWrap() {
    assertEquals(
        """
        REFUSED  D02 in memory (tmpfs). Fix: choose a disk.
        warning  D08 ext4 keeps no journal (journal_task=<none>). Fix: x x x x x x x x x
                     x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x
                     x x x x x x x.
        note     D27 a virtual machine (hypervisor); ask the provider.
        Failed: not fit to measure on (1 refused, 1 warning, 2 fine)
        """,
        render(false, FINE, NOTE, WARNING, REFUSAL));
  }

  @Test
  void shouldSayThatAllIsFine() {
    assertEquals(
        """
        checked  syncs reach the device (seen)
        Passed: fit to measure on (0 refused, 0 warnings, 1 fine)
        """,
        render(true, FINE));
  }

  @Test
  void shouldSayThatStrictnessRefused() {
    String verdict = render(true, WARNING).lines().reduce((a, b) -> b).orElseThrow();
    assertEquals(
        "Failed: not fit to measure on (0 refused, 1 warning, 0 fine; strict mode allows no"
            + " warnings)",
        verdict);
  }

  @Test
  void shouldListAPassedCheckOnlyWhenAsked() {
    Diagnosis diagnosis =
        new Diagnosis(List.of(Symptom.fine("write-back", "ratio=20").finding("D21")), false);
    assertEquals("fine     D21 write-back (ratio=20)", DoctorText.passed(diagnosis, 80).strip());
    assertEquals(1, DoctorText.render(diagnosis, 80).lines().count());
  }
}
