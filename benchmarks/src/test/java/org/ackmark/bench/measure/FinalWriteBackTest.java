package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalWriteBackTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the disk keeps up, 50, 100, 1, 96, 0.2",
    "write-back takes half of the CPUs, 50, 100, 0.5, 48, 0.2",
    "the disk only just keeps up, 50, 500, 1, 0, 1",
    "write-back takes all CPUs, 50, 300, 0, 0, 0.6",
    "the disk is three times too slow, 50, 1500, 1, 0, 3",
    "the disk had begun and fell behind, 500, 300, 1, 0, 3"
  })
  void shouldForgiveOnlyTheWaitThatARunningStoreWouldNotHave(
      String why, long puts, long writeBackNs, double idle, long overlapNs, double ratio) {
    FinalWriteBack last =
        FinalWriteBack.after(new WorkInterval(puts, 0, 0, 500), writeBackNs, 100, idle);

    assertEquals(overlapNs, last.overlapNs(), why);
    assertEquals(ratio, last.ratio(), 1e-9, why);
  }
}
