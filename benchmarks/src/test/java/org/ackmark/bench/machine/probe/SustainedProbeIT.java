package org.ackmark.bench.machine.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.run.DiskFolder;
import org.junit.jupiter.api.Test;

class SustainedProbeIT {
  private static final long TOTAL_NS = 500_000_000;

  /** Each slice ends at its bytes after one write, so the plan alone would take four writes. */
  @Test
  void shouldNotEndAtTheBytesOfItsPlanNorPileUpFiles() throws IOException {
    Setting growing = new Setting(ProbeMethod.APPEND_FDATASYNC, 4096, 1);
    ProbePlan plan = new ProbePlan(List.of(growing), 4, 10_000_000, 4096, 4096);
    try (DiskFolder folder = new DiskFolder()) {
      List<Integer> files = new ArrayList<>();
      ProbeSeries series =
          new SustainedProbe(MeasuredDirectory.of(folder.path()), plan, TOTAL_NS)
              .run((_, _, _) -> files.add(KernelFiles.names(folder.path()).size()));
      assertTrue(series.intervals().getLast().toNs() >= TOTAL_NS);
      assertTrue(series.size() <= TOTAL_NS / plan.sliceNs(), "intervals=" + series.size());
      assertTrue(Collections.max(files) <= 1 + plan.rounds(), files::toString);
      assertEquals(List.of(), KernelFiles.names(folder.path()));
    }
  }

  @Test
  void shouldNotSpendADayOnWritesThatAreNotPossible() throws IOException {
    Setting unaligned = new Setting(ProbeMethod.DIRECT_DSYNC, 100, 1);
    ProbePlan plan = new ProbePlan(List.of(unaligned), 4, 10_000_000, 4096, 4096);
    try (DiskFolder folder = new DiskFolder()) {
      ProbeSeries series =
          new SustainedProbe(MeasuredDirectory.of(folder.path()), plan, 86_400_000_000_000L)
              .run(Probe.Progress.none());
      assertNotNull(series.result().points().getFirst().skipped());
      assertEquals(List.of(), series.rates());
    }
  }
}
