package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.bench.machine.CompilerTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WarmUpRoundsTest {
  private static final long SECOND = 1_000_000_000;

  /** A log in fake time, whose compiler works from commit 5,000 to 30,000. */
  private static final class FakeLog implements WarmUpRounds.Subject {
    long perSecond = 10_000;
    long maxCommits = Long.MAX_VALUE;
    boolean starved;
    long nowNs;
    long commits;
    long lastCommitNs;
    CompilerTime compiler = CompilerTime.NONE;

    @Override
    public void run(long ns, double byteShare) {
      nowNs += ns;
      lastCommitNs = nowNs;
      commits = Math.min(commits + ns * perSecond / SECOND, (long) (maxCommits * byteShare));
      if (commits > 5_000 && commits < 30_000) {
        compiler = compiler.plus(starved ? new CompilerTime(0, ns) : new CompilerTime(ns, 0));
      }
    }

    @Override
    public boolean hasWritten(double byteShare) {
      return commits >= (long) (maxCommits * byteShare);
    }

    @Override
    public long commits() {
      return commits;
    }

    @Override
    public CompilerTime compilerTime() {
      return compiler;
    }

    @Override
    public void awaitCompiler(long deadlineNs) {}

    @Override
    public long nowNs() {
      return nowNs;
    }

    @Override
    public void sleep(long ns) {
      nowNs += ns;
    }
  }

  private final FakeLog log = new FakeLog();
  private final WarmUpRounds rounds = new WarmUpRounds(log);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotEndWhileTheCompilerWorksOrWaitsForACore(boolean starved) throws Exception {
    log.starved = starved;
    assertTrue(rounds.untilWarm(0, SECOND, 60 * SECOND, 1));
    assertEquals(39_000, (double) log.commits, 1_000);
  }

  @Test
  void shouldNotTrustACompilerThatHasNotBegun() throws Exception {
    log.perSecond = 330;
    assertTrue(rounds.untilWarm(0, SECOND, 600 * SECOND, 1));
    assertTrue(log.commits < 5_000, "rest alone ends it too early");
    assertTrue(rounds.untilWarm(WarmUp.COMMITS, SECOND, 600 * SECOND, 1));
    assertTrue(log.commits >= WarmUp.COMMITS);
  }

  @Test
  void shouldNotClaimWarmthAtTheDeadlineOrTheLimitOnBytes() throws Exception {
    assertFalse(rounds.untilWarm(0, SECOND, 2 * SECOND, 1));
    assertEquals(2 * SECOND, log.nowNs);
    log.maxCommits = 25_000;
    assertFalse(rounds.untilWarm(0, SECOND, 60 * SECOND, 1));
    assertEquals(25_000, log.commits);
  }

  @ParameterizedTest
  @CsvSource({"1000, false", "1000000, true"})
  void shouldKeepAFixedTimeAndSpreadTheBytes(long maxCommits, boolean enough) throws Exception {
    log.maxCommits = maxCommits;
    assertEquals(enough, rounds.until(10 * SECOND, 1));
    assertEquals(10 * SECOND, log.nowNs);
    assertEquals(10 * SECOND, log.lastCommitNs);
  }
}
