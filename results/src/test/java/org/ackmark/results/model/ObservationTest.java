package org.ackmark.results.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ObservationTest {
  private final ObservationBuilder builder = Samples.observation(Samples.group(), 0);

  @Test
  void shouldRejectAnOkObservationWithoutMeasurements() {
    assertRefused("status ok requires durationNs, and either commits or metrics", builder::ok);
  }

  @Test
  void shouldRejectMeasurementsWithZeroDuration() {
    builder.time(Samples.START, 0).cost(Samples.cost(10, 1));
    assertRefused("status ok requires durationNs, and either commits or metrics", builder::ok);
  }

  @Test
  void shouldRejectASkippedObservationWithMeasurements() {
    builder.cost(Samples.cost(10, 1));
    assertRefused(
        "a skipped observation must have no commits or metrics",
        () -> builder.skipped("no O_DIRECT"));
  }

  @Test
  void shouldRejectAFailureWithoutReason() {
    assertRefused(
        "reason=null and skipped=null are not valid for status failed", () -> builder.failed(null));
  }

  @Test
  void shouldRejectAMetricThatIsNotFinite() {
    builder.metric("responseP99Ns", Double.NaN);
    assertRefused("responseP99Ns=NaN, must be finite", () -> builder.failed("x"));
  }

  @Test
  void shouldRejectAMalformedMetricName() {
    builder.metric("response p99", 1);
    assertRefused("field name \"response p99\" is not lowerCamelCase", () -> builder.failed("x"));
  }

  @Test
  void shouldAcceptAFailedObservationWithoutMeasurements() {
    assertEquals("disk full", builder.failed("disk full").why());
  }

  @Test
  void shouldRejectWritersBelowOne() {
    assertRefused(
        "writers=0, must be at least 1", () -> Samples.point("group", Guarantee.POWER_LOSS, 0));
  }

  @Test
  void shouldRejectZeroCommits() {
    assertRefused("commits=0, must be at least 1", () -> Cost.counted(0, 0, null));
  }

  @Test
  void shouldDeriveRatiosFromCounts() {
    Cost cost = Costs.of(1_000, 2_000_000_000L, 100, 50, 288_000);
    assertEquals(new Cost(1_000L, 500.0, 0.1, 0.05, 288.0, null, null, null, null, null), cost);
  }

  @Test
  void shouldRejectDecreasingPercentiles() {
    assertRefused(
        "p50Ns, p90Ns, p95Ns, p99Ns, p999Ns and maxNs must not decrease",
        () -> new Latency(5L, 4L, 6L, 7L, null));
  }

  @Test
  void shouldRejectAnAbsentPercentileThatIsNotExplained() {
    assertRefused(
        "percentilesSkipped is required when a percentile is absent",
        () -> new Latency(5L, 6L, null, 7L, null));
  }

  @Test
  void shouldRejectAProbePointThatIsNeitherMeasuredNorSkipped() {
    assertRefused(
        "exactly one of opsPerSecond and skipped must be present",
        () -> new ProbePoint("fsync", 4096, 1, null, null, null, null, null, null));
  }

  @Test
  void shouldRejectParametersThatAreNotScalar() {
    assertRefused(
        "sizes=[1], must be text, a number, true or false",
        () -> Parameters.of(Map.of("sizes", List.of(1))));
  }

  @Test
  void shouldTreatIntAndLongParametersAsEqual() {
    assertEquals(Parameters.of(Map.of("n", 5)), Parameters.of(Map.of("n", 5L)));
  }

  @Test
  void shouldCopyItsInputCollections() {
    List<String> command = new ArrayList<>(List.of("ackmark"));
    Run run = Samples.run();
    Run copy = Run.started("id", 1, "0", "quick", run.profile(), 1, command, null, Samples.START);
    command.add("run");
    assertEquals(List.of("ackmark"), copy.command());
  }

  private static void assertRefused(String message, Executable executable) {
    assertEquals(message, assertThrows(IllegalArgumentException.class, executable).getMessage());
  }
}
