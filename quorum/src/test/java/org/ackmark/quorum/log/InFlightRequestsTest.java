package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import org.ackmark.quorum.log.InFlightRequests.Flight;
import org.ackmark.wal.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record comes every 10 µs, on a clock of the test's own. */
class InFlightRequestsTest {
  private static final long STEP_NS = 10_000;
  private static final long WINDOW_BYTES = 1 << 20;

  private final InFlightRequests flights = new InFlightRequests(WINDOW_BYTES);

  private record Reply(Flight flight, long dueNs) {}

  private Flight send(long lsn, long bytes, long nowNs) {
    var request = new LogRequest.Append(Term.NONE, Records.noneAfter(lsn), Level.SYNCED, 0);
    return flights.add(request, lsn, bytes, nowNs);
  }

  @ParameterizedTest
  @ValueSource(longs = {2_000_000, 20_000_000, 200_000_000})
  void shouldNotLetARecordWaitForAReplyOnALongLink(long roundTripNs) {
    Deque<Reply> replies = new ArrayDeque<>();
    long sentNs = 0;
    for (long nowNs = 0; nowNs < 5 * roundTripNs; nowNs += STEP_NS) {
      while (!replies.isEmpty() && replies.getFirst().dueNs <= nowNs) {
        assertTrue(flights.remove(replies.removeFirst().flight));
      }
      if (flights.hasRoom(nowNs)) {
        replies.add(new Reply(send(nowNs, 1, nowNs), nowNs + roundTripNs));
        sentNs = nowNs;
      }
      assertTrue(nowNs - sentNs <= roundTripNs / 20, "waits since " + sentNs + " at " + nowNs);
    }
  }

  @Test
  void shouldNotFloodAFollowerThatIsSilentForASecond() {
    int sent = 0;
    for (long nowNs = 0; nowNs < 1_000_000_000; nowNs += STEP_NS) {
      if (flights.hasRoom(nowNs)) {
        send(++sent, 1, nowNs);
      }
    }
    assertTrue(sent < 500, "sent=" + sent);
  }

  @Test
  void shouldNotExceedTheWindowUntilALaterReplyAnswersALostOne() {
    Flight first = send(1, WINDOW_BYTES, 0);
    assertFalse(flights.hasRoom(1_000_000_000));
    flights.settle(new ReplicaStatus(Term.NONE, Term.NONE, 1, 1, 1, 1, 0, 0));
    assertFalse(flights.hasRoom(1_000_000_000), "written is not synced");
    send(2, 1, 7);
    flights.settle(new ReplicaStatus(Term.NONE, Term.NONE, 1, 1, 2, 2, 1, 0));
    assertTrue(flights.hasRoom(8));
    assertEquals(7, flights.oldestSentNs());
    assertFalse(flights.remove(first));
  }
}
