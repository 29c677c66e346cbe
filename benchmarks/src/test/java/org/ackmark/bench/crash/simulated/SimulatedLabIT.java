package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.SavedState;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code -Dcrash.states=100000} tries more states than the build does, and of every variant. */
class SimulatedLabIT {
  private static final long STATES = Long.getLong("crash.states", 100);

  @TempDir private Path folder;

  private static long seed(Object of) {
    long seed = Long.getLong("seed", 20_261_123);
    System.out.println("SimulatedLabIT " + of + " seed=" + seed);
    return seed;
  }

  private CrashOutcome outcome(TestedLog subject, Failures failures, boolean lying, long seed)
      throws IOException, InterruptedException {
    StateBudget budget = StateBudget.ofStates(STATES);
    return new SimulatedLab(seed, budget, folder)
        .crash(subject, failures, budget, lying)
        .outcome(false);
  }

  /**
   * Returns one variant of each policy and kind of file. {@code ackmark crash} tries all of them in
   * CI.
   */
  static Stream<Variant> variants() {
    return System.getProperty("crash.states") == null
        ? Stream.of(
            Variant.BUFFERED,
            Variant.DSYNC,
            Variant.GROUP,
            Variant.GROUP_DIRECT,
            Variant.MMAP_ASYNC)
        : Stream.of(Variant.values()).filter(variant -> variant != Variant.MEMORY);
  }

  @ParameterizedTest
  @MethodSource("variants")
  void shouldLoseNoMoreThanIsPromised(Variant variant) throws Exception {
    requireNoMoreLossThanPromised(WalOptions.of(variant));
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "GROUP_DIRECT"})
  void shouldLoseNothingWithAGroupDelay(Variant variant) throws Exception {
    requireNoMoreLossThanPromised(WalOptions.of(variant).withGroup(1 << 20, 200_000, 0));
  }

  private void requireNoMoreLossThanPromised(WalOptions options) throws Exception {
    Variant variant = options.variant();
    TestedLog subject = SimulatedLab.small(TestedLog.of(options));
    Failures failures = new Failures(folder);

    CrashOutcome outcome = outcome(subject, failures, false, seed(variant));

    assertEquals(List.of(), failures.kept());
    assertEquals(0, outcome.damaged(), outcome.toString());
    assertTrue(outcome.statesDistinct() >= STATES, outcome.toString());
    assertTrue(outcome.coverage().blocking() > 0 && outcome.coverage().callbacks() > 0);
    if (variant.guarantee() == Guarantee.POWER_LOSS) {
      assertTrue(outcome.lostNothing(), outcome.toString());
    }
    Long stated = subject.log().statedWindowBytes();
    assertTrue(stated == null || outcome.lostBytes().max() <= stated, outcome.toString());
  }

  @Test
  void shouldDetectLossesOnADiskThatIgnoresSyncs() throws Exception {
    TestedLog subject = SimulatedLab.small(TestedLog.of(WalOptions.of(Variant.GROUP)));
    Failures failures = new Failures(folder);

    CrashOutcome outcome = outcome(subject, failures, true, seed("lying"));

    assertTrue(outcome.statesLosing() + outcome.damaged() > 0, outcome.toString());
    FailingState first = failures.kept().getFirst();
    Path saved = Path.of(first.replay().replace("ackmark crash --replay ", ""));
    Path scratch = Files.createDirectory(folder.resolve("scratch"));
    RecoveryFinding again = SavedState.read(saved).again(saved, scratch);
    assertTrue(!again.valid(), "found again in its files: " + first + " " + again);
  }
}
