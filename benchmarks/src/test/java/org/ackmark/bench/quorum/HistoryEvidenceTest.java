package org.ackmark.bench.quorum;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.quorum.check.History;
import org.ackmark.quorum.check.Operation;
import org.ackmark.quorum.check.Outcome;
import org.ackmark.quorum.check.Staleness;
import org.junit.jupiter.api.Test;

class HistoryEvidenceTest {
  private static final Operation WRITE = Operation.write(0, "k", 7, 1, 2);
  private static final Operation READ = Operation.read(1, "k", 7, 3, 4);

  private static boolean passes(boolean lacksFailover, Operation... operations) {
    History history = History.of(operations);
    return HistoryEvidence.judged(history, Staleness.of(history), lacksFailover, "tried").passed();
  }

  @Test
  void shouldNotPassAHistoryThatAnyStoreWouldPass() {
    assertTrue(passes(false, WRITE, READ));
    assertFalse(passes(false));
    assertFalse(passes(false, WRITE, READ.ended(Outcome.FAIL)));
    assertFalse(passes(false, WRITE, Operation.read(1, "other", Operation.ABSENT, 3, 4)));
    assertFalse(
        passes(false, WRITE.ended(Outcome.INFO), Operation.read(1, "k", Operation.ABSENT, 3, 4)));
    assertFalse(passes(true, WRITE, READ));
  }
}
