package org.ackmark.bench.measure.open;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.Timing;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockedCallersTest {
  private static final int CALLERS = 8;
  private static final int RECORDS = 2_000;
  private static final WalOptions GROUP = WalOptions.of(Variant.GROUP).withSegmentBytes(1 << 20);

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "EVENT_LOOP")
  void shouldTimeEveryRecordWithEachKindOfThread(ThreadKind kind) throws IOException {
    SystemTicker ticker = new SystemTicker();
    Wal log = Wal.open(new SimDisk("log"), GROUP);
    TestedFlight flight = TestedFlight.on(log, ticker, kind, CALLERS);
    try (log;
        InFlight inFlight = flight.inFlight()) {
      inFlight.begin(() -> Long.MAX_VALUE, 0);
      for (int i = 0; i < RECORDS; i++) {
        inFlight.send(ticker.nowNs());
      }
      inFlight.drain();
      LatencyHistogram service = flight.take(Timing.SERVICE);
      assertEquals(RECORDS, service.count());
      assertEquals(RECORDS, flight.take(Timing.RESPONSE).count());
      assertEquals(RECORDS, inFlight.acknowledgedInTime());
      assertEquals(RECORDS, log.durableLsn() - log.firstLsn() + 1);
      assertTrue(
          inFlight.slowest().spans().stream().allMatch(span -> span.note() < CALLERS),
          "no more may be in flight than there are callers");
    }
  }

  @Test
  void shouldNotTakeAStalledWindowForTheFastestResponse() throws IOException {
    SystemTicker ticker = new SystemTicker();
    long hourNs = 3_600_000_000_000L;
    Wal log = Wal.open(new SimDisk("log"), GROUP);
    try (log;
        InFlight inFlight = TestedFlight.on(log, ticker, ThreadKind.CALLBACKS, 1).inFlight()) {
      for (long lateNs : new long[] {0, hourNs}) { // the warm-up, and then the window
        inFlight.begin(() -> Long.MAX_VALUE, 0);
        inFlight.send(ticker.nowNs() - lateNs);
        inFlight.drain();
      }
      assertTrue(inFlight.fastestNs() < hourNs);
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "EVENT_LOOP")
  void shouldEndTheLoadWhenTheLogFails(ThreadKind kind) throws IOException {
    SystemTicker ticker = new SystemTicker();
    Wal log = Wal.open(new SimDisk("log"), GROUP);
    try (InFlight inFlight = TestedFlight.on(log, ticker, kind, CALLERS).inFlight()) {
      inFlight.begin(() -> Long.MAX_VALUE, 0);
      log.close();
      assertThrows(
          IOException.class,
          () -> {
            inFlight.send(ticker.nowNs());
            inFlight.drain();
          });
    }
  }
}
