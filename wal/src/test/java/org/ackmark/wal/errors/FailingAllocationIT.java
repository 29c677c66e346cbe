package org.ackmark.wal.errors;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each allocation of the log and of the store fails once, alone or with those that follow it. */
class FailingAllocationIT {
  private static final int MAX_FAILURES = 30;

  private static final FailingAllocations LOADER = new FailingAllocations("org.ackmark.wal.");

  @ParameterizedTest
  @ValueSource(strings = {"buffered", "sync", "direct", "group", "group-direct", "async"})
  void shouldWorkOrFailForGoodAndKeepWhatItAcknowledged(String variant) throws Exception {
    int runs = Heap.failEachAllocation(LOADER.lifecycle(LogLifecycle.class, variant), MAX_FAILURES);
    assertTrue(runs > 100, "vacuous: runs=" + runs);
  }

  @ParameterizedTest
  @ValueSource(strings = "group")
  void shouldCompleteEveryWriteOfAStoreAndKeepThoseThatSucceeded(String variant) throws Exception {
    int runs =
        Heap.failEachAllocation(LOADER.lifecycle(StoreLifecycle.class, variant), MAX_FAILURES);
    assertTrue(runs > 100, "vacuous: runs=" + runs);
  }
}
