package org.ackmark.bench.machine.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;
import org.junit.jupiter.api.Test;

class BriefDiagnosisTest {
  private static final Finding VIRTUAL =
      new Finding("D27", Severity.OK, "a virtual machine", "hypervisor", "ask the provider");
  private static final Finding PHYSICAL = new Finding("D27", Severity.OK, "physical", "seen", null);
  private static final Finding ROTATION =
      new Finding(
          "D15",
          Severity.WARNING,
          "too fast",
          "vda says rotational=1",
          "mend it",
          null,
          Finding.Fact.DISK_CLAIMS_TO_ROTATE);

  @Test
  void shouldGiveEachWarningALineAndTheUsualOnesOneTogether() {
    assertEquals(
        """
        warning  D08 no journal (journal_task=<none>)
        warning  D14 syncs end early
        note     a virtual machine: durability depends on the hypervisor (D15, D17, D27)
        Failed: not fit to measure durable writes on; ackmark doctor shows the fixes
        """,
        render(
            warning("D08", "no journal", "journal_task=<none>"),
            warning("D14", "syncs end early", "x".repeat(60)),
            ROTATION,
            warning("D17", "deleting causes work", "discard"),
            VIRTUAL));
  }

  @Test
  void shouldNotHideAWarningThatVirtualisationDoesNotExplain() {
    assertTrue(render(ROTATION, PHYSICAL).startsWith("warning  D15 too fast"));
    Finding impossible = warning("D15", "faster than any device", "fdatasync takes 1 µs");
    assertTrue(render(impossible, VIRTUAL).startsWith("warning  D15 faster than any device"));
    assertEquals("", render(PHYSICAL));
  }

  @Test
  void shouldNotHideAWarningOfAPhysicalFollowerBesideVirtualHosts() {
    String said =
        render(VIRTUAL, ROTATION.on("byzantium"), VIRTUAL.on("byzantium"), ROTATION.on("cyrene"));
    assertTrue(said.startsWith("warning  D15 cyrene: too fast"), said);
    assertTrue(said.contains("note     the leader, byzantium: a virtual machine"), said);
  }

  @Test
  void shouldBeAsStrictWithAFollower() {
    for (boolean strict : List.of(true, false)) {
      Diagnosis own = new Diagnosis(List.of(PHYSICAL), strict);
      assertEquals(strict, own.with(List.of(ROTATION.on("cyrene"))).refused());
    }
  }

  @Test
  void shouldNotShortenARefusal() {
    Diagnosis strict = new Diagnosis(List.of(ROTATION, VIRTUAL), true);
    assertEquals(DoctorText.render(strict, 80), BriefDiagnosis.render(strict, 80));
  }

  private static Finding warning(String id, String title, String evidence) {
    return new Finding(id, Severity.WARNING, title, evidence, "mend it");
  }

  private static String render(Finding... findings) {
    return BriefDiagnosis.render(new Diagnosis(List.of(findings), false), 80);
  }
}
