package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.OptionalLong;
import org.ackmark.bench.machine.Usage;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class UsageMeterTest {
  private long deviceBytes;
  private long dirtyBytes;
  private long cpuNs;

  @Test
  void shouldNotMissWhatIsLeftInThePageCacheNorChargeItTwice() throws IOException {
    UsageMeter meter =
        meter(() -> {
          spend(dirtyBytes, 1_000);
          dirtyBytes = 0;
        });
    meter.resume();
    spend(10, 5);
    dirtyBytes = 300;
    assertEquals(usage(310, 5), meter.finish());
    meter.resume();
    spend(20, 7);
    assertEquals(usage(20, 7), meter.finish());
  }

  @Test
  void shouldNotChargeTheTurnsOfOthers() throws IOException {
    UsageMeter meter = meter(null);
    for (int turn = 1; turn <= 3; turn++) {
      meter.resume();
      spend(10, 1);
      assertEquals(10L * turn, meter.deviceBytes());
      meter.pause();
      spend(1_000, 100);
    }
    assertEquals(30, meter.deviceBytes());
    assertEquals(usage(30, 3), meter.finish());
  }

  @Test
  void shouldNotChargeIdleTimeAfterTheSizeLimit() throws IOException {
    UsageMeter meter = meter(null);
    meter.resume();
    spend(10, 5);
    meter.stopCpu();
    spend(4, 100);
    assertEquals(usage(14, 5), meter.finish());
    meter.resume();
    spend(1, 9);
    assertEquals(usage(1, 9), meter.finish());
  }

  @Test
  void shouldNotChargeALogWithBytesThatAreNotItsOwn() {
    assertTrue(UsageMeter.ownsDeviceBytes(assignment(Variant.ASYNC, 0, null)));
    assertTrue(UsageMeter.ownsDeviceBytes(assignment(Variant.GROUP, 0, "table")));
    assertFalse(UsageMeter.ownsDeviceBytes(assignment(Variant.ASYNC, 0, "table")));
    assertFalse(UsageMeter.ownsDeviceBytes(assignment(Variant.GROUP, 1 << 20, null)));
    assertFalse(UsageMeter.ownsDeviceBytes(assignment(Variant.MEMORY, 0, null)));
  }

  static Assignment assignment(Variant variant, long backgroundBytesPerSecond, String turns) {
    MeasuredLog log =
        new MeasuredLog(WalOptions.of(variant), null, "data", 1024, null, null, null, null);
    return new Assignment(
        variant.label(),
        log,
        1,
        backgroundBytesPerSecond,
        0,
        0,
        0,
        16 << 20,
        64 << 20,
        turns,
        TrialRules.of(WarmUp.NONE, false));
  }

  private UsageMeter meter(UsageMeter.WriteBack writeBack) {
    return new UsageMeter(
        () -> usage(deviceBytes, cpuNs), () -> OptionalLong.of(deviceBytes), writeBack);
  }

  private void spend(long bytes, long ns) {
    deviceBytes += bytes;
    cpuNs += ns;
  }

  private static Usage usage(long bytes, long ns) {
    return new Usage(OptionalLong.of(bytes), OptionalLong.of(ns));
  }
}
