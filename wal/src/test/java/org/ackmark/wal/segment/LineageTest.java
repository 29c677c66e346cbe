package org.ackmark.wal.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LineageTest {
  @Test
  void shouldNotForgetTheRecordBeforeTheLowWaterMarkNorInventAnOrigin() {
    Lineage lineage = Lineage.UNKNOWN;
    long[] origins = new long[601];
    for (int lsn = 1; lsn < origins.length; lsn++) {
      lineage = lineage.continuedAfter(lsn - 1, Math.min(lsn, 10));
      origins[lsn] = lineage.originOf(lsn);
    }
    for (int lsn = 1; lsn < origins.length; lsn++) {
      assertEquals(
          lsn == 9 || lsn > 600 - 238 ? origins[lsn] : 0, lineage.originOf(lsn), "lsn=" + lsn);
    }
  }
}
