package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.ackmark.bench.crash.killed.HastyProvider;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.run.PlainFileProvider;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CandidatesTest {
  private static final double SYNC_NS = 200_000; // 5,000 syncs a second

  private static Candidates of(String requirement) {
    return of(requirement, new Candidates.Facts(SYNC_NS, null, 4096), Optional.empty());
  }

  private static Candidates of(
      String requirement, Candidates.Facts facts, Optional<WalOptions> inUse) {
    return Candidates.of(Requirement.parse(requirement), facts, inUse, List.of());
  }

  private static List<String> tried(Candidates candidates) {
    return candidates.tried().stream().map(Candidate::title).toList();
  }

  private static String reason(Candidates candidates, String setting) {
    return candidates.ruledOut().stream()
        .filter(out -> out.candidate().title().startsWith(setting))
        .map(RuledOut::reason)
        .findFirst()
        .orElse("was not ruled out");
  }

  @Test
  void shouldTryNothingThatMayLoseMoreThanIsAllowed() {
    Candidates strict = of("p99<2ms,1k/s,lose nothing");
    assertEquals("may lose 20 ms and 4 MiB when the power fails", reason(strict, "async"));
    assertEquals("may lose any number of writes when the power fails", reason(strict, "buffered"));
    assertTrue(tried(strict).contains("sync"));
    Candidates lag = of("p99<2ms,1k/s,lose 10ms");
    assertTrue(tried(lag).contains("async (interval 5ms, maxLag 10ms)"), tried(lag)::toString);
    Candidates bytes = of("p99<2ms,1k/s,lose 1MiB");
    assertTrue(tried(bytes).contains("async (maxLagBytes 1MiB)"), tried(bytes)::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lose 24h", "survive process", "survive kernel", "lose 1MiB"})
  void shouldNeverTryTheControls(String requirement) {
    Candidates all = of(requirement + ",1k/s");
    assertTrue(
        Stream.concat(all.tried().stream(), all.looser().stream())
            .noneMatch(c ->
                List.of(Variant.MEMORY, Variant.DIRECT_UNSYNCED).contains(c.options().variant())));
  }

  @Test
  void shouldRefuseNoVariantButTheControlsAsNeverRecommended() {
    Candidates.Facts facts = new Candidates.Facts(SYNC_NS, null, 9);
    for (Variant variant : Variant.values()) {
      Candidates inUse = of("survive process", facts, Optional.of(WalOptions.of(variant)));
      String reason = reason(inUse, variant.label());
      boolean control = List.of(Variant.MEMORY, Variant.DIRECT_UNSYNCED).contains(variant);
      assertEquals(control, reason.startsWith("never recommended"), variant + ": " + reason);
    }
  }

  @Test
  void shouldTryForeignLogsByWhatTheyPromise() {
    List<LogProvider> foreign = List.of(new PlainFileProvider(), new HastyProvider());
    Candidates.Facts facts = new Candidates.Facts(SYNC_NS, null, 4096);
    Candidates power = Candidates.of(Requirement.parse("1k/s"), facts, Optional.empty(), foreign);
    assertEquals("plain-file", tried(power).getFirst());
    assertEquals("may lose any number of writes when the power fails", reason(power, "hasty"));
    Candidates process =
        Candidates.of(Requirement.parse("1k/s,survive process"), facts, Optional.empty(), foreign);
    assertEquals(List.of("plain-file", "hasty"), tried(process).subList(0, 2));
  }

  private static Candidates replicated(String quorum, ReplicaTerms.Failures failures) {
    Requirement one = Requirement.parse("p99<2ms,1k/s");
    Requirement three =
        new Requirement(
            one.slo(),
            one.ratePerSecond(),
            one.maxLoss(),
            one.crash(),
            Optional.of(ReplicaTerms.parse(quorum, failures, Placement.ONE_PROCESS)),
            OptionalLong.empty());
    return Candidates.of(
        three, new Candidates.Facts(SYNC_NS, null, 4096), Optional.empty(), List.of());
  }

  @Test
  void shouldRejectUnsyncedReplicasIfAllMachinesFail() {
    Candidates all = replicated("3", ReplicaTerms.Failures.ALL);
    assertTrue(tried(all).contains("group on 3/2/2 synced"), tried(all)::toString);
    assertTrue(tried(all).stream().allMatch(title -> title.endsWith("synced")));
    assertEquals(
        "may lose any number of writes when the power of all 3 machines fails",
        reason(all, "async on 3/2/2 received"));
  }

  @Test
  void shouldRejectUnsyncedReplicasThatLoseWritesInOneReboot() {
    assertEquals(
        "may lose any number of writes when the power of one machine fails",
        reason(replicated("2 of 3", ReplicaTerms.Failures.ONE), "async on 3/2/2 received"));
    Candidates four = replicated("3 of 4", ReplicaTerms.Failures.ONE);
    assertTrue(tried(four).contains("async on 4/2/3 received"), tried(four)::toString);
  }

  @Test
  void shouldNotRelyOnACopyThatOnlyTheFailingMachineHas() {
    ReplicaTerms alone =
        ReplicaTerms.parse("3/3/1", ReplicaTerms.Failures.ONE, Placement.ONE_PROCESS);
    assertFalse(
        alone.keeps(
            LogSpec.of(WalOptions.of(Variant.GROUP))
                .on(Optional.of(alone.replication(Level.RECEIVED))),
            CrashKind.POWER));
    LogSpec synced =
        LogSpec.of(WalOptions.of(Variant.GROUP)).on(Optional.of(alone.replication(Level.SYNCED)));
    assertFalse(alone.keeps(synced, CrashKind.POWER));
    assertTrue(alone.keeps(synced, CrashKind.PROCESS));
  }

  @Test
  void shouldRuleOutSettingsThatRecoverTooSlowly() {
    Recovery slow = new Recovery(100_000_000, 100 << 20, 1072, true); // 10 MiB in 100 ms
    Candidates.Facts facts = new Candidates.Facts(SYNC_NS, null, 4096, Optional.of(slow), true);
    WalOptions small = WalOptions.of(Variant.GROUP).withSegmentBytes(8 << 20);
    Candidates left = of("1k/s", facts, Optional.of(small));
    assertEquals(List.of("group (segmentBytes 8MiB)"), tried(left));
    assertEquals(
        "a single 64 MiB segment takes about 640 ms to replay", reason(left, "group-direct"));
    Recovery fast = new Recovery(1_000_000_000, 100 << 20, 1072, true);
    assertEquals(null, fast.objection(WalOptions.of(Variant.GROUP)));
    assertTrue(fast.note(10_000).contains("100 MiB of log in 1 s"), fast.note(10_000));
    assertTrue(fast.note(10_000).contains("that amount in 9.78 s"), fast.note(10_000));
  }

  @Test
  void shouldSkipDelaysIfTooFewCommitsWait() {
    Candidates few = of("p99<2ms,9k/s", new Candidates.Facts(SYNC_NS, null, 4), Optional.empty());
    assertEquals(
        Optional.of(
            "the group delay needs at least 5 concurrent commits, but the writer limit is 4"),
        few.space().objection(SearchKnob.DELAY));
    assertFalse(few.space().knobs(few.likeliest()).contains(SearchKnob.DELAY));
  }

  @Test
  void shouldSkipPerCommitSyncAboveTheDevicesSyncRate() {
    assertTrue(tried(of("3900/s")).contains("sync"));
    assertEquals(
        "needs one sync per commit, but this disk sustains only about 5,000 syncs/s",
        reason(of("4100/s"), "sync"));
  }

  @Test
  void shouldNotTryDirectWritesWhereTheyAreRefused() {
    Candidates without =
        of("1k/s", new Candidates.Facts(SYNC_NS, "O_DIRECT is refused", 9), Optional.empty());
    assertEquals("O_DIRECT is refused", reason(without, "group-direct"));
    assertFalse(tried(without).contains("direct"));
  }

  @Test
  void shouldTryTheSettingInUseFirstAndOnce() {
    Candidates candidates =
        of(
            "1k/s",
            new Candidates.Facts(SYNC_NS, null, 9),
            Optional.of(WalOptions.of(Variant.SYNC)));
    assertTrue(candidates.tried().getFirst().inUse());
    assertEquals(1, tried(candidates).stream().filter("sync"::equals).count());
  }

  @Test
  void shouldBeginWithTheLikeliest() {
    assertEquals("group", tried(of("1k/s")).getFirst());
    assertEquals("async", tried(of("1k/s,lose 20ms")).getFirst());
  }

  @Test
  void shouldOfferASettingForALooserRequirement() {
    assertEquals(Variant.ASYNC, of("1k/s").looser().orElseThrow().options().variant());
    assertEquals(Variant.BUFFERED, of("1k/s,lose 20ms").looser().orElseThrow().options().variant());
    assertTrue(of("1k/s,survive process").looser().isEmpty());
  }
}
