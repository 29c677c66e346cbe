package org.ackmark.bench.machine.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.BuildDirectory;
import org.ackmark.bench.machine.probe.DirectTrial;
import org.ackmark.bench.machine.probe.Floor;
import org.junit.jupiter.api.Test;

class FlushTrialTest {

  @Test
  void shouldWriteAndDeleteItsFile() throws IOException {
    try (BuildDirectory directory = new BuildDirectory()) {
      leftByAKilledRun(directory, ".ackmark-flush-trial");
      KernelFiles withoutCounters = KernelFiles.under(directory.path());
      FlushTrial trial =
          FlushTrial.run(MeasuredDirectory.of(directory.path(), withoutCounters), withoutCounters);
      assertFalse(trial.intercepted());
      assertTrue(trial.medianNs() > 0);
      assertEquals(Optional.empty(), trial.witness());
      assertEquals(List.of(), directory.names());
    }
  }

  @Test
  void shouldTryDirectWritesAndLeaveNothing() throws IOException {
    try (BuildDirectory directory = new BuildDirectory()) {
      leftByAKilledRun(directory, ".ackmark-direct-trial-1");
      DirectTrial.refusal(directory.path());
      assertEquals(List.of(), directory.names());
    }
  }

  @Test
  void shouldNotFailWhileAnotherTrialUsesTheDirectory() throws IOException {
    try (BuildDirectory directory = new BuildDirectory()) {
      KernelFiles withoutCounters = KernelFiles.under(directory.path());
      MeasuredDirectory measured = MeasuredDirectory.of(directory.path(), withoutCounters);
      try (Floor _ = FlushTrial.open(measured)) {
        List<String> ofTheOther = directory.names();
        FlushTrial.run(measured, withoutCounters);
        assertEquals(ofTheOther, directory.names());
      }
      assertEquals(List.of(), directory.names());
    }
  }

  private static void leftByAKilledRun(BuildDirectory directory, String name) throws IOException {
    Files.setLastModifiedTime(
        Files.createFile(directory.path().resolve(name)), FileTime.fromMillis(1000));
  }
}
