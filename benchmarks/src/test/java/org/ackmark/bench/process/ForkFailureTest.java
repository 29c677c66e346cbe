package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.runner.RunnerException;

class ForkFailureTest {
  @Test
  void shouldReportTheBenchmarksException() {
    IllegalStateException ofJmh = new IllegalStateException("Benchmark error during the run");
    ofJmh.addSuppressed(new IOException("no space left\nin two lines"));
    RunnerException e = new RunnerException("Benchmark caught the exception", ofJmh);
    assertEquals("no space left", ForkFailure.in(e));
  }

  @Test
  void shouldReportAJvmThatDiedWithoutAnException() {
    assertEquals(
        "forked VM failed with exit code 137",
        ForkFailure.in(new RunnerException("forked VM failed with exit code 137")));
  }
}
