package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SettledDiskTest {
  private static List<DeviceCounters> disk(long writes, long inFlight) {
    return List.of(new DeviceCounters(0, writes, 0, inFlight, 0, Optional.empty()));
  }

  @Test
  void shouldNotTakeASlowWriteForAnIdleDisk() {
    assertFalse(SettledDisk.isIdle(disk(7, 1), disk(7, 1)));
    assertFalse(SettledDisk.isIdle(disk(7, 1), disk(8, 0)));
    assertTrue(SettledDisk.isIdle(disk(8, 0), disk(8, 0)));
  }
}
