package org.ackmark.results.show.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.Function;
import org.ackmark.results.judge.limit.Window;
import org.ackmark.results.judge.tradeoff.StoreRun;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Samples;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

/** What the first table says about its limits, its stalls and its machine. */
class LimitColumnTest {
  private static final Limit SYNCS = new Limit(Cause.SYNC_TIME, "Slow.", "Use a faster disk.");

  private static String text(Function<Observation, Limit> limit) {
    return StoreRun.ofTwelveRows(1).limitedBy(limit).text();
  }

  private static String ofReplicas(Cause cause) {
    Limit limit = new Limit(cause, "Evidence.", "Advice.");
    return text(it -> Replication.of(it.point()).isPresent() ? limit : SYNCS)
        .replaceAll("\\s+", " ");
  }

  @Test
  void shouldFitEveryLimitInto80ColumnsWithoutLosingAColumn() {
    for (Cause cause : Cause.values()) {
      Limit limit = new Limit(cause, "Evidence.", "Advice.");
      String text = text(_ -> limit);
      assertTrue(text.lines().allMatch(line -> line.length() <= 80), text);
      assertFalse(text.contains("No room"), text);
      assertEquals(
          12, text.lines().filter(it -> it.matches(".*× +" + limit.cell() + " .*")).count(), text);
      assertTrue(text.contains("2 of 3") && text.contains("lost in"), text);
      assertTrue(text.contains("process") && text.contains("crash"), text);
    }
  }

  @Test
  void shouldSayInTheSentenceOfARatioThatSharingCausedIt() {
    String sentence = "); the replicas are limited by sharing %s, so try separate hosts (--ssh).";
    assertTrue(ofReplicas(Cause.SHARED_DISK).contains(sentence.formatted("one disk")));
    assertTrue(ofReplicas(Cause.PROCESSOR).contains(sentence.formatted("the CPUs")));
    assertFalse(ofReplicas(Cause.ONE_CORE).contains("limited by sharing"));
    assertTrue(
        ofReplicas(Cause.LINK_BANDWIDTH)
            .contains("; the replicas are limited by a link's bandwidth."));
  }

  @Test
  void shouldShowTheP99ThatCountsStalls() {
    String text = text(_ -> SYNCS);
    assertTrue(text.lines().anyMatch(it -> it.matches(" +mmap .* 693 ms .*")), text);
    assertTrue(verbose(_ -> SYNCS).contains("client p99: corrected for coordinated omission"));
  }

  private static String verbose(Function<Observation, Limit> limit) {
    return new ResultTable(StoreRun.ofTwelveRows(1).limitedBy(limit).tradeoffs(), false)
        .render(TableStyle.plain());
  }

  @Test
  void shouldLeaveOnlyTheAdviceOnALimitToVerbose() {
    assertFalse(text(_ -> SYNCS).contains(SYNCS.advice()));
    assertTrue(verbose(_ -> SYNCS).contains(SYNCS.advice()));
    assertTrue(ofReplicas(Cause.PAUSED_MACHINE).contains("pauses: Evidence."));
  }

  @Test
  void shouldSayThatReplicasShareTheMachineIfNoLimitDoes() {
    assertTrue(ofReplicas(Cause.ONE_CORE).contains("Replicas share this machine"));
    assertFalse(ofReplicas(Cause.SHARED_DISK).contains("Replicas share this machine"));
  }

  @Test
  void shouldClaimNeitherLimitNorCorrectionForAnOlderRun() {
    StoreRun run = StoreRun.ofTwelveRows(1);
    run.observations.replaceAll(it -> it.withLimit(new Limit(Cause.PROCESSOR, "Busy.", null)));
    assertFalse(run.text().contains("all CPUs") || run.text().contains("client"), run.text());
  }

  @Test
  void shouldSayWhereItWasMeasured() {
    Window window = new Window();
    assertEquals(
        "disk SAMSUNG MZQL2960, sync 5.00 ms · ext4 · 8 cores",
        MachineLine.of(Samples.environment(), List.of(window.stored())));
    window.replicas = 3;
    window.w = 2;
    window.hosts = Samples.hosts(1e6).stream().map(LimitColumnTest::narrow).toList();
    String line = MachineLine.of(Samples.environment(), List.of(window.stored()));
    assertTrue(line.matches(".* 8 cores · eth0 .*95 Mbit/s.*, round trip 100 µs"), line);
  }

  private static HostUse narrow(HostUse host) {
    return host.withLinkCapacityBytesPerSecond(11.9e6);
  }

  @Test
  void shouldNotHideASlowHostBehindARowWithTheSameLimit() {
    Limit slow = new Limit(Cause.SYNC_TIME, "A sync took 50 ms on cyrene.", "Advice.", "cyrene");
    assertTrue(
        text(it -> Replication.of(it.point()).isPresent() ? slow : SYNCS).contains("on cyrene"));
  }
}
