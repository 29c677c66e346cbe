package org.ackmark.bench.machine.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.results.judge.limit.Pauses;
import org.ackmark.results.judge.limit.Wait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PauseMeterTest {
  private static final long MS = 1_000_000;

  /** The sleep that is due at 50 ms ends late, and the accounts grow by so much meanwhile. */
  private static final class OneDelay implements PauseMeter.Clocks {
    private static final long DUE_NS = 50 * MS;

    private final long lateNs;
    private final long collectedNs;
    private final long queuedNs;
    private final long withheldNs;
    private long nowNs;
    private long accountedAtNs = DUE_NS;

    OneDelay(long lateNs, long collectedNs, long queuedNs, long withheldNs) {
      this.lateNs = lateNs;
      this.collectedNs = collectedNs;
      this.queuedNs = queuedNs;
      this.withheldNs = withheldNs;
    }

    @Override
    public long nowNs() {
      return nowNs;
    }

    @Override
    public void sleepUntil(long ns) {
      nowNs = ns == DUE_NS ? ns + lateNs : ns;
    }

    /** Each account has a large total from before the meter began. */
    private long total(long addedNs) {
      return 1000 * MS + (nowNs >= accountedAtNs ? addedNs : 0);
    }

    @Override
    public long collectionNs() {
      return total(collectedNs);
    }

    @Override
    public long runQueueNs() {
      return total(queuedNs);
    }

    @Override
    public long throttledNs() {
      return total(withheldNs);
    }
  }

  private static PauseMeter after(OneDelay clocks) {
    PauseMeter meter = new PauseMeter(clocks);
    for (int i = 0; i < 100; i++) {
      meter.poll();
    }
    return meter;
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, 0, PAUSED_MACHINE",
    "1, 1, 0, PAUSED_MACHINE",
    "13, 0, 0, JVM_PAUSE",
    "0, 13, 0, PROCESSOR",
    "0, 13, 13, PAUSED_MACHINE"
  })
  void shouldBlameOnlyWhatAccountsForThePause(
      long collectedMs, long queuedMs, long withheldMs, Wait kind) {
    PauseMeter meter =
        after(new OneDelay(14 * MS, collectedMs * MS, queuedMs * MS, withheldMs * MS));
    for (Wait each : Wait.PAUSES) {
      assertEquals(
          each == kind ? List.of(Span.of(50 * MS, 64 * MS)) : List.of(), meter.spans(each));
    }
    assertEquals(new Pauses(1, 14 * MS, 14 * MS), meter.totals().get(kind));
  }

  @Test
  void shouldNotBlameTheMachineForACollectionThatBeganJustAfterAWakeUp() {
    OneDelay clocks = new OneDelay(14 * MS, 15 * MS, 0, 0);
    clocks.accountedAtNs -= PauseMeter.SLEEP_NS;
    assertEquals(1, after(clocks).totals().get(Wait.JVM_PAUSE).count());
  }

  @Test
  void shouldNotCountASlightlyLateWakeUpAsAPause() {
    assertEquals(List.of(), after(new OneDelay(MS / 2, 0, 0, 0)).spans(Wait.PAUSED_MACHINE));
  }

  @Test
  void shouldReadTheTimeInTheRunQueue() {
    byte[] line = "812 79750 31\n".getBytes(StandardCharsets.US_ASCII);
    assertEquals(79_750, KernelFiles.field(line, line.length, 1));
  }
}
