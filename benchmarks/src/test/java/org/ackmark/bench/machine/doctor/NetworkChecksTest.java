package org.ackmark.bench.machine.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.CannedTree;
import org.ackmark.bench.machine.IdleWatch;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkChecksTest {
  @TempDir Path root;

  private Diagnosis diagnosis(String tree, long errors) throws IOException {
    DirectoryTrials trials =
        new DirectoryTrials(
            Optional.of(new IdleWatch(Optional.of(0.0), 0, Optional.of(0.0), errors)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty());
    return Doctor.diagnose(
        Subjects.of(CannedTree.lay(tree, root), "/no/such", trials, Subjects.OPTIONS));
  }

  private static Finding finding(Diagnosis diagnosis, String id) {
    return diagnosis.findings().stream().filter(f -> f.id().equals(id)).findFirst().orElseThrow();
  }

  private static String link(String name, String state, String duplex, int mbps, int mtuBytes) {
    return """
    sys/class/net/%1$s/device/
    sys/class/net/%1$s/operstate
    | %2$s
    sys/class/net/%1$s/duplex
    | %3$s
    sys/class/net/%1$s/speed
    | %4$s
    sys/class/net/%1$s/mtu
    | %5$s
    """
        .formatted(name, state, duplex, mbps, mtuBytes);
  }

  @ParameterizedTest
  @CsvSource({
    "up,   full, 10000, 9000, ''",
    "up,   full,    -1, 1500, ''",
    "down, full, 10000, 1500, D33",
    "up,   half,   425, 1500, ''",
    "up,   full, 10000, 1400, D36",
  })
  void shouldNotWarnOfALinkThatARunMayNotUse(
      String state, String duplex, int mbps, int mtuBytes, String noted) throws IOException {
    Diagnosis diagnosis = diagnosis(link("eth0", state, duplex, mbps, mtuBytes), 0);
    for (String id : new String[] {"D33", "D35", "D36", "D37"}) {
      Finding finding = finding(diagnosis, id);
      assertEquals(Severity.OK, finding.severity(), finding::toString);
      assertEquals(id.equals(noted), finding.fix() != null, finding::toString);
    }
  }

  @Test
  void shouldIgnoreASecondInterfaceWithoutACable() throws IOException {
    String both = link("eth0", "up", "full", 10_000, 1500) + link("eth1", "down", "half", 10, 1500);
    Diagnosis diagnosis = diagnosis(both, 0);
    assertEquals(null, finding(diagnosis, "D33").fix());
  }

  @Test
  void shouldNoteErrorsThatGrow() throws IOException {
    Finding finding = finding(diagnosis(link("eth0", "up", "full", 10_000, 1500), 3), "D35");
    assertTrue(finding.fix().contains("cable"));
    assertTrue(finding.evidence().startsWith("3 errors"), finding::evidence);
  }

  @Test
  void shouldNoteBusyPolling() throws IOException {
    Finding finding = finding(diagnosis("proc/sys/net/core/busy_poll\n| 50\n", 0), "D37");
    assertEquals(Severity.OK, finding.severity());
    assertTrue(finding.evidence().contains("busy_poll=50") && finding.fix() != null);
  }

  @Test
  void shouldNoteALoopbackOfSmallPackets() throws IOException {
    Finding finding = finding(diagnosis("sys/class/net/lo/mtu\n| 1500\n", 0), "D36");
    assertEquals("MTU 1500 on lo", finding.evidence());
  }
}
