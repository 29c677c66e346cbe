package org.ackmark.bench.machine.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.BuildDirectory;
import org.ackmark.bench.machine.probe.DirectTrial;
import org.junit.jupiter.api.Test;

class FlushTrialTest {

  @Test
  void shouldWriteAndDeleteItsFile() throws IOException {
    try (BuildDirectory directory = new BuildDirectory()) {
      Files.createFile(directory.path().resolve(".ackmark-flush-trial")); // a killed run left it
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
      Files.createFile(directory.path().resolve(".ackmark-direct-trial"));
      DirectTrial.refusal(directory.path());
      assertEquals(List.of(), directory.names());
    }
  }
}
